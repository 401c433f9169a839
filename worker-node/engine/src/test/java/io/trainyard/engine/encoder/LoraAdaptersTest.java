package io.trainyard.engine.encoder;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.encoder.Encoder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LoraAdaptersTest {
  /** Stored models have exactly this many parameters. */
  @ParameterizedTest
  @EnumSource
  void eachTunableEncoderHasItsAdapters(Encoder encoder) {
    Map<Encoder, Integer> sizes =
        Map.of(
            Encoder.MINILM,
            331_776,
            Encoder.MULTILINGUAL_MINILM,
            663_552,
            Encoder.DINOV2_SMALL,
            221_184);
    assertThat(encoder.isTunable()).isEqualTo(sizes.containsKey(encoder));
    assertThat(LoraAdapters.initial(encoder, 1).values().length())
        .isEqualTo(sizes.getOrDefault(encoder, 0));
  }

  @Test
  void modelsShareNeitherALoadedEncoderNorStoredEmbeddings() {
    Embedding frozen = new TextEmbedding(Optional.of(Encoder.MINILM), SampleItems.table(1));
    List<Embedding> all =
        List.of(
            frozen,
            new AdaptedEmbedding(frozen, LoraAdapters.initial(Encoder.MINILM, 1)),
            new AdaptedEmbedding(frozen, LoraAdapters.initial(Encoder.MINILM, 2)));
    assertThat(all).doesNotHaveDuplicates().extracting(Embedding::id).doesNotHaveDuplicates();
  }
}
