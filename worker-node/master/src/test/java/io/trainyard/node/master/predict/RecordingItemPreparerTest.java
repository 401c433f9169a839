package io.trainyard.node.master.predict;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.data.recording.RecordingItemPreparer;
import io.trainyard.node.http.JsonItem;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordingItemPreparerTest {
  private static final SeriesPreparation TWO_CHANNELS =
      new SeriesPreparation(
          List.of(new Feature("x", 0, 1), new Feature("y", 0, 1)),
          9,
          SeriesSource.of(SeriesSource.Form.LONG),
          null);

  private static float[] prepare(String item) throws IOException {
    byte[] json = ("{\"item\":" + item + "}").getBytes(UTF_8);
    return new RecordingItemPreparer(TWO_CHANNELS)
        .prepare(JsonItem.of(Json.readStrict(json, ItemRequest.class), json))
        .content()
        .numbers();
  }

  @Test
  void channelsAreListsOrFollowEachOther() throws IOException {
    assertThat(prepare("[[0,2,null,6,8],[1,1,1,1,1]]"))
        .containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8, 1, 1, 1, 1, 1, 1, 1, 1, 1)
        .isEqualTo(prepare("[0,2,4,6,8,1,1,1,1,1]"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"[[0,1],[2,1],[4,1],[6,1],[8,1]]", "[[0,2,4,6,8,1,1,1,1,1]]"})
  void anotherNumberOfListsIsRefused(String item) {
    assertThatThrownBy(() -> prepare(item))
        .hasMessageStartingWith("This model needs a list of numbers for each channel");
  }
}
