package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.Problem;
import io.trainyard.node.config.Role;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SearchRoutesTest {
  private static final String SEARCHES = "/api/v1/searches";

  private TestWebServer node;

  @BeforeAll
  void start(@TempDir Path home) {
    node = new TestWebServer(home, Role.MASTER);
  }

  @AfterAll
  void stop() {
    node.close();
  }

  @BeforeEach
  void reset() {
    node.receivedRequests().clear();
  }

  @Test
  void submittingASearchReturnsItsLocationAndAcceptsAKey() throws Exception {
    HttpResponse<String> response =
        node.send(
            node.request(SEARCHES)
                .header("Idempotency-Key", "k")
                .header("Content-Type", "application/json")
                .POST(
                    BodyPublishers.ofString(
                        "{\"model\":\"cnn\",\"space\":{\"dropout\":\"0,0.5\"}}")));

    assertThat(response.statusCode()).isEqualTo(202);
    assertThat(response.headers().firstValue("Location")).contains(SEARCHES + "/5d1c9a72e8f04b36");
    assertThat(node.receivedRequests())
        .containsExactly("search {\"model\":\"cnn\",\"space\":{\"dropout\":\"0,0.5\"}} k");
  }

  @Test
  void everyRequestReachesItsSearch() throws Exception {
    node.get(SEARCHES);
    node.get(SEARCHES + "/my%20search");
    assertThat(node.post(SEARCHES + "/s/pause", "").statusCode()).isEqualTo(202);
    assertThat(node.post(SEARCHES + "/s/resume", "").statusCode()).isEqualTo(202);
    assertThat(node.post(SEARCHES + "/s/cancel", "").statusCode()).isEqualTo(202);
    assertThat(node.send(node.request(SEARCHES + "/s").DELETE()).statusCode()).isEqualTo(204);

    assertThat(node.receivedRequests())
        .containsExactly(
            "searches", "search my search", "PAUSE s", "RESUME s", "CANCEL s", "remove search s");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{'model':'cnn','space':{'dropout':'0.5..0'}}|dropout",
        "{'model':'cnn','space':{'learnRate':'0,1'}}|learnRate",
        "{'model':'cnn','space':{'dropout':'0,0.5'},'method':'magic'}|method",
        "{'model':'cnn','space':{'dropout':0.5}}|dropout",
        "{'model':'cnn','space':{'dropout':'0,0.5'},'run':{'epoch':3}}|epoch",
        "{'model':'cnn','space':{'dropout':'0,0.5'},'dataset':'x'}|dataset",
      })
  void anInvalidRequestNamesTheField(String json, String field) throws Exception {
    Problem problem = TestWebServer.problem(node.post(SEARCHES, json.replace('\'', '"')));

    assertThat(problem.status()).isEqualTo(400);
    assertThat(problem.field()).isEqualTo(field);
    assertThat(node.receivedRequests()).isEmpty();
  }
}
