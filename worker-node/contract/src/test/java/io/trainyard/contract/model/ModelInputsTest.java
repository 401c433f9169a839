package io.trainyard.contract.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.PicturePreparation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ModelInputsTest {
  private static final PicturePreparation PICTURE =
      PicturePreparation.of(PicturePreparation.Fit.DRAWING);

  @Test
  void keepsAReleasedKindInItsReleasedField() {
    byte[] json = Json.bytes(ModelInputs.of("r", List.of("a"), List.of(8), PICTURE));

    assertThat(new String(json, StandardCharsets.UTF_8))
        .contains("\"preparation\"")
        .doesNotContain("\"other\"");
  }

  @Test
  void readsAKnownKindFromTheFieldForLaterKinds() throws IOException {
    byte[] json = Json.bytes(new ModelInputs("r", List.of("a"), List.of(8), null, null, PICTURE));

    assertThat(Json.read(json, ModelInputs.class).anyPreparation()).isEqualTo(PICTURE);
  }

  @Test
  void readsTheRestOfAModelOfAnUnknownKind() throws IOException {
    String json =
        """
        {"runId": "r", "other": {"type": "smell", "bands": [1, 2]}, "labels": ["a"], "itemShape": [8]}
        """;

    assertThat(Json.read(json.getBytes(StandardCharsets.UTF_8), ModelInputs.class))
        .isEqualTo(ModelInputs.of("r", List.of("a"), List.of(8), null));
  }
}
