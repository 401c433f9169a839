package io.trainyard.node.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.telemetry.SeriesPage;
import io.trainyard.contract.telemetry.SeriesQuery;
import io.trainyard.contract.telemetry.SeriesValues;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeriesRouteTest extends MasterRoutesFixture {
  private static final String PATH = "/api/v1/series?";

  @Test
  void passesOnTheWholeQuery() throws Exception {
    var answer =
        node.get(PATH + "run=a&run=b&name=val%2Ff1&x=metric:a+b&from=-1.0E-3&to=2&points=50");

    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(node.receivedRequests())
        .contains(
            new SeriesQuery(List.of("a", "b"), "val/f1", "metric:a b", -0.001, 2.0, 50).toString());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void allNumbersArriveUnchanged(boolean packed) throws Exception {
    double[] numbers = {0.1, Double.NaN, Double.NEGATIVE_INFINITY, Double.MIN_VALUE};
    node.fakeBackend.otherAnswer =
        () ->
            new SeriesPage(
                List.of(new SeriesValues("a", numbers, numbers, numbers, 0, 1, 4, true)));

    String json = node.get(PATH + "run=a&name=loss&packed=" + packed).body();

    assertThat(json).contains(packed ? "\"values\":\"" : "\"values\":[0.1,");
    SeriesValues read = Json.read(json.getBytes(UTF_8), SeriesPage.class).runs().getFirst();
    assertThat(Arrays.toString(read.values())).isEqualTo(Arrays.toString(numbers));
  }

  @Test
  void csvHasAColumnForAMetricThatIsTheXAxis() throws Exception {
    HttpResponse<String> answer =
        node.send(node.request(PATH + "run=a&name=loss&x=metric:lr").header("Accept", "text/csv"));

    assertThat(answer.body().lines())
        .containsExactly("run,name,step,time,value,x", "a,,7,1.5,-0.5,0.25");
  }

  @ParameterizedTest
  @CsvSource({
    "name=loss, run",
    "run=a, name",
    "run=a&name=loss&x=epoch, x",
    "run=a&name=loss&x=metric:, x",
    "run=a&name=loss&from=one, from",
    "run=a&name=loss&to=NaN, to",
    "run=a&name=loss&from=2&to=1, to",
    "run=a&name=loss&points=10001, points"
  })
  void aRefusalNamesTheParameter(String query, String parameter) throws Exception {
    HttpResponse<String> answer = node.get(PATH + query);

    assertThat(answer.statusCode()).isEqualTo(400);
    assertThat(answer.body()).contains(parameter + " must be");
  }

  @Test
  void refusesMoreThanFiftyRuns() throws Exception {
    assertThat(node.get(PATH + "run=a&".repeat(51) + "name=loss").body()).contains("1 to 50");
  }
}
