package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.node.config.Role;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class VersionRouteTest {
  private static final String PATH = "/api/v1/datasets/trash%402/versions";
  private TestWebServer node;

  @BeforeEach
  void start(@TempDir Path home) {
    node = new TestWebServer(home, Role.MASTER, "trainyard.data-dir=" + home.resolve("data"));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private HttpResponse<String> send(MultipartBody body) throws Exception {
    return node.send(
        node.request(PATH)
            .header("Content-Type", MultipartBody.TYPE)
            .POST(BodyPublishers.ofByteArray(body.end())));
  }

  @Test
  void takesTheChangesAsJsonAsAFieldAndAsAFile() throws Exception {
    String json = "{\"note\": \"why\"}";

    assertThat(
            List.of(
                node.post(PATH, json),
                send(new MultipartBody().field("changes", json).file("file", new byte[1])),
                send(new MultipartBody().file("changes", json.getBytes(StandardCharsets.UTF_8)))))
        .allMatch(response -> response.statusCode() == 201);
    assertThat(node.receivedRequests())
        .hasSize(3)
        .allMatch(line -> line.startsWith("addVersion trash@2") && line.contains("note=why"));
  }

  @Test
  void takesAThousandFilesAndNoMore() throws Exception {
    for (int files : new int[] {1000, 1001}) {
      MultipartBody body = new MultipartBody();
      IntStream.range(0, files).forEach(i -> body.file("file", new byte[1]));

      assertThat(send(body).statusCode()).isEqualTo(files == 1000 ? 201 : 400);
    }
  }

  @Test
  void refusesOtherPartsAndFields() throws Exception {
    assertThat(TestWebServer.problem(send(new MultipartBody().file("table", new byte[1]))).field())
        .isEqualTo("table");
    assertThat(TestWebServer.problem(send(new MultipartBody().field("name", "a"))).field())
        .isEqualTo("name");
    for (String json :
        List.of(
            "{\"fixes\": []}",
            "{\"corrections\": [null]}",
            "{\"classes\": {\"a\": null}}",
            "[",
            "")) {
      assertThat(node.post(PATH, json).statusCode()).as(json).isEqualTo(400);
    }
    assertThat(node.receivedRequests()).isEmpty();
  }

  @Test
  void saysWhatIsWrongWithAValue() throws Exception {
    assertThat(node.post(PATH, "{\"corrections\": [{\"line\": \"x\"}]}").body())
        .contains("corrections.line must be a whole number");
    assertThat(send(new MultipartBody().field("changes", " ".repeat(5000) + "{}")).body())
        .contains("at most 4,096 bytes");
  }
}
