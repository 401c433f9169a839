package io.trainyard.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.node.master.predict.SmallModel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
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
            new OneModel(file),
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

  @SuppressWarnings("ArrayRecordComponent")
  private record OneModel(byte[] file) implements ModelService.Blobs {
    @Override
    public void copyTo(String id, OutputStream out) throws IOException {
      out.write(file);
    }

    @Override
    public void delete(String id) {}
  }
}
