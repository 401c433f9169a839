package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.master.predict.SmallModel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

class StoredModelOnnxWriterTest {

  @Test
  void writesAZipWithTheModelAndItsPage() throws IOException {
    byte[] file = SmallModel.file(1);
    StoredModelOnnxWriter exporter =
        new StoredModelOnnxWriter(
            (id, copy) -> {
              copy.write(file);
              return true;
            },
            model -> new PicturePreparation(Fit.PAD),
            weights -> {
              throw new IOException("this model has no encoder");
            });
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
            model -> new PicturePreparation(Fit.PAD),
            file -> Path.of(file.name()));

    assertThatThrownBy(() -> exporter.write("m", null, new ByteArrayOutputStream()))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.MODEL_NOT_FOUND));
  }
}
