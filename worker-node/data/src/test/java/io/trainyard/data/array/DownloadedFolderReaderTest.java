package io.trainyard.data.array;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.data.staging.ParsedDataset;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DownloadedFolderReaderTest extends ArrayFixture {
  private static final byte[] PICKLE = {(byte) 0x80, 2, '}'};

  private final Map<String, byte[]> files = new TreeMap<>();

  @ParameterizedTest
  @CsvSource({"raw/, false", "raw/, true", "FashionMNIST/raw/, true", "'', false"})
  void findsIdxFilesInAnyFolder(String path, boolean unpacked) throws IOException {
    addIdx(path, unpacked);
    files.put("processed/training.pt", PICKLE);

    try (ParsedDataset read = readFolder()) {
      assertThat(read.training().items()).isEqualTo(COUNT);
      assertThat(read.testItems()).isEqualTo(4);
      assertThat(item(read.training(), 0)).startsWith(pixel(0), pixel(1));
    }
  }

  @Test
  void doesNotChooseAmongSeveralDatasets() throws IOException {
    addIdx("MNIST/raw/", false);
    addIdx("KMNIST/raw/", false);

    assertThatThrownBy(this::readFolder).hasMessageContaining("KMNIST/raw and MNIST/raw: add one");
  }

  @ParameterizedTest
  @CsvSource({
    "cifar/data_batch_1, cifar/data_batch_1 is a Python pickle",
    "tensors.pt, tensors.pt is a Python pickle",
  })
  void namesPickles(String name, String words) {
    files.put(name, PICKLE);
    files.put("readme.html", new byte[1]);

    assertThatThrownBy(this::readFolder)
        .hasMessageContaining(words)
        .hasMessageContaining("folder for each class");
  }

  @ParameterizedTest
  @ValueSource(strings = {".png", ""})
  void leavesPicturesBesideSuchFilesToTheirReader(String ending) throws IOException {
    addIdx("raw/", false);
    files.put("model.pkl", PICKLE);
    for (int number = 0; number < 8; number++) {
      BufferedImage image = new BufferedImage(4, 4, BufferedImage.TYPE_INT_RGB);
      image.setRGB(0, 0, 30 * number);
      ByteArrayOutputStream png = new ByteArrayOutputStream();
      ImageIO.write(image, "png", png);
      files.put((number % 2 == 0 ? "cat/" : "dog/") + number + ending, png.toByteArray());
    }

    try (ParsedDataset read = readFolder()) {
      assertThat(read.balance().names()).containsExactly("cat", "dog");
    }
  }

  private void addIdx(String path, boolean unpacked) throws IOException {
    for (var part : Map.of("train", COUNT, "t10k", 4).entrySet()) {
      int count = part.getValue();
      byte[] images = values(">i4", at -> List.of(2051, count, ROWS, COLUMNS).get(at), 4);
      byte[] labels = values(">i4", at -> List.of(2049, count).get(at), 2);
      String name = path + part.getKey();
      add(
          name + "-images-idx3-ubyte",
          join(images, values("|u1", ArrayFixture::pixel, count, ROWS, COLUMNS)),
          unpacked);
      add(name + "-labels-idx1-ubyte", join(labels, values("|u1", at -> at % 2, count)), unpacked);
    }
  }

  private void add(String name, byte[] content, boolean unpacked) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
      gzip.write(content);
    }
    files.put(name + ".gz", packed.toByteArray());
    if (unpacked) {
      files.put(name, content);
    }
  }

  private ParsedDataset readFolder() throws IOException {
    return read(zip("data.zip", files), Optional.empty(), Map.of());
  }
}
