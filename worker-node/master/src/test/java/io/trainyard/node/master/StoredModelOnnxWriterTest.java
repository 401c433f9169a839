package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.engine.export.OnnxRefusedException;
import io.trainyard.node.dataset.VersionsFixture;
import io.trainyard.node.dataset.stored.StoredItems;
import io.trainyard.node.master.predict.SmallModel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

class StoredModelOnnxWriterTest extends VersionsFixture {
  @Test
  void anOlderModelLosesTheCategoriesThatAreRareInItsDataset() throws IOException {
    List<String> first = List.of("Once", "Twice", "Twice");
    StringBuilder rows = new StringBuilder("town,x,label\n");
    for (int row = 0; row < 90; row++) {
      String town =
          row < 3
              ? first.get(row)
              : row < 9 ? "Lone" + (char) ('a' + row) : row % 2 == 0 ? "Bonn" : "Kiel";
      rows.append(town + "," + row * 37 % 90 + ".5," + "abc".charAt(row % 3) + "\n");
    }
    StoredItems items = store(text("t.csv", rows.toString()), Map.of("label", "label"));
    TablePreparation table =
        (TablePreparation) Objects.requireNonNull(items.manifest().preparation());
    byte[] file = SmallModel.file(1, List.of(table.itemSize()), table);
    StoredModelOnnxWriter exporter =
        new StoredModelOnnxWriter(
            (id, copy) -> {
              copy.write(file);
              return true;
            },
            model -> Objects.requireNonNull(model.preparation()),
            weights -> Path.of(weights.name()),
            id -> Optional.of(items));
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    exporter.write("m", null, out);

    assertThat(Json.text(table)).contains("Lone");
    assertThat(out.toString(StandardCharsets.ISO_8859_1))
        .contains("Bonn", "Kiel", "fewer than three")
        .doesNotContain("Once", "Twice", "Lone");
    StoredModelOnnxWriter withoutDataset =
        new StoredModelOnnxWriter(
            exporter.files(), exporter.preparations(), exporter.weights(), id -> Optional.empty());
    assertThatThrownBy(() -> withoutDataset.write("m", null, out))
        .isInstanceOf(OnnxRefusedException.class)
        .hasMessageContaining("Import the dataset");
  }

  @Test
  void writesAZipWithTheModelAndItsPage() throws IOException {
    byte[] file = SmallModel.file(1);
    StoredModelOnnxWriter exporter =
        new StoredModelOnnxWriter(
            (id, copy) -> {
              copy.write(file);
              return true;
            },
            model -> PicturePreparation.of(Fit.PAD),
            weights -> {
              throw new IOException("this model has no encoder");
            },
            id -> Optional.empty());
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    exporter.write("m", null, out);

    List<String> names = new ArrayList<>();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(out.toByteArray()))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        names.add(entry.getName());
      }
    }
    assertThat(names)
        .containsExactly("model.onnx", "README.md", "classify.py", "classify.mjs", "Classify.java");
  }

  @Test
  void aMissingFileIsAMissingModel() {
    StoredModelOnnxWriter exporter =
        new StoredModelOnnxWriter(
            (id, out) -> false,
            model -> PicturePreparation.of(Fit.PAD),
            file -> Path.of(file.name()),
            id -> Optional.empty());

    assertThatThrownBy(() -> exporter.write("m", null, new ByteArrayOutputStream()))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.MODEL_NOT_FOUND));
  }
}
