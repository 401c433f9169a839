package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModelProvenanceTest {
  @ParameterizedTest
  @CsvSource({"resnet18, 20000x20000x3", "resnet18, 8x8x2", "dinov2-small, 64", "minilm, 8x8x3"})
  void refusesItemsThatAreNoPicturesForItsEncoder(String encoder, String shape) {
    assertImpossible(encoder, shape, PicturePreparation.of(PicturePreparation.Fit.PAD));
  }

  @ParameterizedTest
  @CsvSource({
    "none, 9, 9, 256, 20",
    "none, 1, 1, 2000000000, 20",
    "none, 1, 1, 0, 0",
    "none, 1, 1, 256, -1",
    "minilm, 2000000000, 1, 256, 20",
    "resnet18, 1, 1, 256, 20"
  })
  void refusesTextsThatNoDatasetHas(String encoder, String shape, int texts, int bytes, int mean) {
    List<TextColumn> columns =
        Collections.nCopies(texts, new TextColumn("a", "", true, bytes, mean));

    assertImpossible(
        encoder,
        shape,
        new TablePreparation(List.of(), List.of(), true, null, null, columns, null, null, null));
  }

  private static void assertImpossible(String encoder, String shape, Preparation preparation) {
    ModelProvenance provenance =
        new ModelProvenance(
            ModelType.MLP,
            "dataset",
            false,
            Stream.of(shape.split("x")).map(Integer::valueOf).toList(),
            2,
            List.of("a", "b"),
            new Hyperparameters(1, 16, 0.001, 7L, Map.of("encoder", encoder)),
            0,
            0,
            SoftwareVersions.current(),
            preparation,
            null,
            null,
            null,
            null,
            null,
            null);

    assertThatIllegalArgumentException().isThrownBy(provenance::layout);
  }
}
