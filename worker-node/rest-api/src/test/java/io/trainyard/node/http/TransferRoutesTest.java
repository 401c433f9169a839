package io.trainyard.node.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.config.Role;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransferRoutesTest {
  @TempDir Path home;

  @SuppressWarnings("NullAway.Init")
  private TestWebServer node;

  @BeforeEach
  void start() {
    node = new TestWebServer(home, Role.MASTER, "trainyard.data-dir=" + home.resolve("data"));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private HttpResponse<String> post(MultipartBody form) throws Exception {
    return node.send(
        node.request("/api/v1/import")
            .header("Content-Type", MultipartBody.TYPE)
            .POST(BodyPublishers.ofByteArray(form.end())));
  }

  @Test
  void anExportIsDownloadedAsAFile() throws Exception {
    HttpResponse<String> answer =
        node.get(
            "/api/v1/export?run=a&run=b&model=production&dataset=mnist&withDatasets=true&withIds=true");

    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(answer.headers().firstValue("Content-Type")).contains("application/zip");
    assertThat(answer.body())
        .isEqualTo(
            "ExportRequest[runs=[a, b], models=[production], datasets=[mnist], withDatasets=true, withIds=true]");
  }

  @Test
  void aFailureBeforeTheFirstByteIsAnError() throws Exception {
    node.fakeBackend.otherAnswer =
        () -> {
          throw new TrainyardException(ErrorCode.ILLEGAL_TRANSITION, "Run a is RUNNING.");
        };

    assertThat(TestWebServer.problem(node.get("/api/v1/export?run=a")).status()).isEqualTo(409);
    assertThat(TestWebServer.problem(node.get("/api/v1/export?withDatasets=maybe")).field())
        .isEqualTo("withDatasets");
    assertThat(TestWebServer.problem(node.get("/api/v1/export?runs=a")).field()).isEqualTo("runs");
    assertThat(
            TestWebServer.problem(node.get("/api/v1/export?withDatasets=true&withDatasets=false"))
                .field())
        .isEqualTo("withDatasets");
  }

  @Test
  void anImportReadsItsPartAndDeletesTheFile() throws Exception {
    HttpResponse<String> answer =
        post(new MultipartBody().file("export", "the bytes".getBytes(UTF_8)));

    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    assertThat(answer.body()).contains("\"status\":\"imported\"");
    assertThat(node.receivedRequests()).containsExactly("import the bytes");
    try (var staged = Files.list(home.resolve("data/staging"))) {
      assertThat(staged).isEmpty();
    }
  }

  @Test
  void anImportWithAnotherPartOrNoneIsRejected() throws Exception {
    for (MultipartBody form :
        new MultipartBody[] {
          new MultipartBody().field("name", "x"), new MultipartBody().file("table", new byte[3])
        }) {
      assertThat(TestWebServer.problem(post(form)).code()).isEqualTo(ErrorCode.INVALID_REQUEST);
    }
    assertThat(node.receivedRequests()).isEmpty();
  }
}
