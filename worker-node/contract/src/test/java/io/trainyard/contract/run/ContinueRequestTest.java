package io.trainyard.contract.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.TrainyardException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContinueRequestTest {

  /** Masters compare the hashes of requests, also with those of earlier versions. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"epochs\":3}",
        "{\"epochs\":3,\"from\":null}",
        "{\"epochs\":3,\"from\":\"last\"}",
        "{\"epochs\":3,\"from\":\"LAST\"}"
      })
  void theLastNetworkIsTheDefaultAndNotWritten(String json) throws IOException {
    ContinueRequest request = read(json);

    assertThat(request).isEqualTo(new ContinueRequest(3, null));
    assertThat(request.startsFromBest()).isFalse();
    assertThat(Json.text(request)).isEqualTo("{\"epochs\":3}");
  }

  @Test
  void theBestNetworkIsWritten() throws IOException {
    ContinueRequest request = read("{\"epochs\":3,\"from\":\"Best\"}");

    assertThat(request.startsFromBest()).isTrue();
    assertThat(Json.text(request)).isEqualTo("{\"epochs\":3,\"from\":\"best\"}");
  }

  @Test
  void anotherNetworkIsRefused() {
    assertThatThrownBy(() -> new ContinueRequest(3, "first"))
        .isInstanceOfSatisfying(
            TrainyardException.class, e -> assertThat(e.problem().field()).isEqualTo("from"))
        .hasMessage("from must be last or best, not first.");
  }

  private static ContinueRequest read(String json) throws IOException {
    return Json.readStrict(json.getBytes(StandardCharsets.UTF_8), ContinueRequest.class);
  }
}
