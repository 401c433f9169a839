package io.trainyard.contract.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.EncoderList;
import io.trainyard.contract.encoder.EncoderView;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A released client refuses an option or an input that it does not know, but no unknown field. */
class HyperparameterFieldsTest {
  private static Hyperparameters with(String encoder) {
    return new Hyperparameters(1, 2, 0.1, 3, Map.of("encoder", encoder, "trees", true));
  }

  @Test
  void onlyEncodersOfSeriesAndSoundsHaveFieldsOfTheirOwn() throws Exception {
    assertThat(Json.text(with("minilm"))).endsWith("3,\"encoder\":\"minilm\",\"trees\":true}");
    assertThat(Json.text(with("chronos-2")))
        .endsWith("3,\"forecaster\":\"chronos-2\",\"trees\":true}");
    assertThat(Json.text(with("whisper-tiny"))).contains("3,\"soundEncoder\":\"whisper-tiny\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"chronos-2", "whisper-tiny"})
  void itIsReadAsTheEncoderAlsoInARequest(String encoder) throws Exception {
    byte[] json = Json.bytes(with(encoder));

    assertThat(Json.read(json, Hyperparameters.class)).isEqualTo(with(encoder));
    assertThat(Json.read(json, TaskRequest.class).additional()).containsEntry("encoder", encoder);
  }

  @Test
  void muonAndTheLinearScheduleHaveFieldsOfTheirOwnExceptInRequests() throws Exception {
    Map<String, Object> newer = Map.of("optimizer", "muon", "schedule", "linear");
    Hyperparameters settings = new Hyperparameters(1, 2, 0.1, 3, newer);

    assertThat(Json.text(settings))
        .endsWith("3,\"newerOptimizer\":\"muon\",\"newerSchedule\":\"linear\"}");
    assertThat(Json.read(Json.bytes(settings), Hyperparameters.class)).isEqualTo(settings);
    assertThat(Json.text(Json.read(Json.bytes(settings), TaskRequest.class)))
        .contains("\"optimizer\":\"muon\",\"schedule\":\"linear\"");
  }

  @Test
  void theListOfEncodersKeepsItApart() throws Exception {
    EncoderList list =
        EncoderList.of(
            Stream.of(Encoder.values())
                .map(encoder -> EncoderView.of(encoder, EncoderView.State.MISSING, 0, null))
                .toList());

    assertThat(Json.text(list.encoders())).contains("TEXTS").doesNotContain("SERIES", "SOUNDS");
    assertThat(Json.read(Json.bytes(list), EncoderList.class).all())
        .hasSameSizeAs(Encoder.values());
    assertThat(Json.read(Json.bytes(Map.of("encoders", list.encoders())), EncoderList.class).all())
        .isEqualTo(list.encoders());
  }
}
