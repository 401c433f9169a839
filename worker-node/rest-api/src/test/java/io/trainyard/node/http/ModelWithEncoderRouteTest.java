package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.node.config.Role;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelWithEncoderRouteTest {
  private static final String PATH = "/api/v1/models/m/content?withEncoder=";

  @Test
  void sendsTheEncoderOnlyOnRequest(@TempDir Path home) throws Exception {
    try (TestWebServer node = new TestWebServer(home, Role.MASTER)) {
      assertThat(download(node, "true").body())
          .isEqualTo(FakeModels.content(FakeModels.WITH_ENCODER_BYTES));
      assertThat(download(node, "false").headers().firstValue("ETag")).isPresent();
      assertThat(download(node, "yes").statusCode()).isEqualTo(400);
    }
  }

  @Test
  void aCopyWithoutItemsDoesNotHaveTheTagOfTheStoredFile(@TempDir Path home) throws Exception {
    try (TestWebServer node = new TestWebServer(home, Role.MASTER)) {
      HttpResponse<byte[]> copy = download(node, "false&withoutItems=true");

      assertThat(copy.body()).isEqualTo(FakeModels.content(FakeModels.WITHOUT_ITEMS_BYTES));
      assertThat(copy.headers().firstValue("ETag")).isEmpty();
    }
  }

  private static HttpResponse<byte[]> download(TestWebServer node, String withEncoder)
      throws Exception {
    return node.client.send(
        node.request(PATH + withEncoder).build(), HttpResponse.BodyHandlers.ofByteArray());
  }
}
