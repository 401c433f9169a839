package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.api.Version;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.node.config.Role;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientVersionTest {
  @TempDir Path home;

  @ParameterizedTest
  @CsvSource({"0.7.9, update this program", "99.0.0, update the cluster to 99.0.0"})
  void aClientOfAnotherVersionIsToldWhatToUpdate(String version, String remedy) throws Exception {
    try (TestWebServer node = new TestWebServer(home, Role.MASTER)) {
      Problem problem =
          TestWebServer.problem(node.send(submission(node).header(Version.HEADER, version)));

      assertThat(problem.code()).isEqualTo(ErrorCode.UPGRADE_NEEDED);
      assertThat(problem.detail()).contains(version, Version.CURRENT.text(), remedy);
    }
  }

  @Test
  void requestsWithTheSameVersionOrWithoutOneAreServed() throws Exception {
    try (TestWebServer node = new TestWebServer(home, Role.MASTER)) {
      HttpResponse<String> without = node.send(submission(node));
      HttpResponse<String> with =
          node.send(submission(node).header(Version.HEADER, Version.CURRENT.text()));

      assertThat(without.statusCode()).isBetween(200, 299).isEqualTo(with.statusCode());
      assertThat(without.headers().allValues(Version.HEADER))
          .containsExactly(Version.CURRENT.text());
    }
  }

  private static HttpRequest.Builder submission(TestWebServer node) {
    return HttpRequest.newBuilder(node.uri("/send_task/cnn"))
        .header("Authorization", node.authorization)
        .POST(BodyPublishers.noBody());
  }
}
