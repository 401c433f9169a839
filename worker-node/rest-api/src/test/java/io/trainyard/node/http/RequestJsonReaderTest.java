package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.api.RouteBodies;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.model.ItemsRequest;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.search.SearchRequest;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RequestJsonReaderTest {
  @ParameterizedTest
  @EnumSource(Route.class)
  void everyFieldOfARequestStatesItsType(Route route) {
    Class<?> type = RouteBodies.request(route).orElse(null);
    if (type == null || type == ItemRequest.class || type == ItemsRequest.class) {
      return;
    }
    checkFields(type, type, "", "%s");
  }

  /**
   * Sends a wrong value for each field of an object in the request.
   *
   * @param prefix the names of the objects around the field, each with a dot
   * @param request a request with a place for this object
   */
  private static void checkFields(Class<?> type, Class<?> object, String prefix, String request) {
    for (RecordComponent field : object.getRecordComponents()) {
      String name = field.getName();
      if (field.getAccessor().isAnnotationPresent(JsonAnyGetter.class)) {
        assertThatThrownBy(() -> read(request.formatted("{\"" + name + "\":{}}"), type))
            .hasMessageStartingWith("There is no field \"" + name + "\"");
        continue;
      }
      boolean isObject = field.getType() == Map.class || field.getType().isRecord();
      String wrong = isObject ? "[]" : "{}";
      assertThatThrownBy(() -> read(request.formatted("{\"" + name + "\":" + wrong + "}"), type))
          .hasMessageStartingWith(prefix + name + " must be ")
          .hasMessageEndingWith(", not " + wrong + ".")
          .extracting(Throwable::getMessage, as(STRING))
          .matches(m -> m.contains("must be a text") == (field.getType() == String.class));
      if (field.getType().isRecord()) {
        String inner = request.formatted("{\"" + name + "\":%s}");
        checkFields(type, field.getType(), prefix + name + ".", inner);
      }
    }
  }

  @Test
  void saysWhatAFieldOfAnInnerObjectMustBe() {
    assertThatThrownBy(() -> read("{\"run\":{\"epochs\":\"3\"}}", SearchRequest.class))
        .hasMessage("run.epochs must be a whole number from 1 to 10000, not \"3\".");
    assertThatThrownBy(() -> read("{\"epochs\":\"3\"}", TaskRequest.class))
        .hasMessage("epochs must be a whole number from 1 to 10000, not \"3\".");
    assertThatThrownBy(() -> read("{\"space\":{\"epochs\":[]}}", SearchRequest.class))
        .hasMessage("space.epochs must be a text, not [].");
  }

  @Test
  void knowsWhichRequestsMustBeParsedAgain() {
    assertThat(RequestJsonReader.hasFurtherFields(TaskRequest.class)).isTrue();
    assertThat(RequestJsonReader.hasFurtherFields(SearchRequest.class)).isTrue();
    assertThat(RequestJsonReader.hasFurtherFields(ItemRequest.class)).isFalse();
  }

  private static Object read(String json, Class<?> type) {
    return RequestJsonReader.read(json.getBytes(StandardCharsets.UTF_8), type);
  }
}
