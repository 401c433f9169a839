package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.node.config.Role;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncoderRoutesTest {
  private static final String TOKENIZER = "/api/v1/encoders/minilm/files/tokenizer.json";

  @TempDir Path home;

  @Test
  void aFileIsStoredAndSent() throws Exception {
    try (TestWebServer node = new TestWebServer(home, Role.MASTER)) {
      HttpResponse<String> stored =
          node.send(node.request(TOKENIZER).PUT(BodyPublishers.ofString("words")));
      HttpResponse<String> sent = node.get(TOKENIZER);

      assertThat(stored.statusCode()).isEqualTo(200);
      assertThat(node.receivedRequests()).contains("store tokenizer.json words");
      assertThat(sent.body()).hasSize((int) Encoder.MINILM.files().get(1).bytes());
    }
  }

  @Test
  void anUnknownNameIsRefusedWithTheKnownOnes() throws Exception {
    try (TestWebServer node = new TestWebServer(home, Role.MASTER)) {
      HttpResponse<String> encoder = node.get("/api/v1/encoders/bert");
      HttpResponse<String> file = node.get("/api/v1/encoders/resnet18/files/tokenizer.json");

      assertThat(List.of(encoder.statusCode(), file.statusCode())).containsOnly(400);
      assertThat(encoder.body()).contains("is no encoder; there are dinov2-small, resnet18");
      assertThat(file.body()).contains("resnet18 has only model.safetensors.");
    }
  }
}
