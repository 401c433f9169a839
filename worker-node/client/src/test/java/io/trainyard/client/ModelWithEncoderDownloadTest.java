package io.trainyard.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class ModelWithEncoderDownloadTest {
  private static final String ID = "0".repeat(64);

  @TempDir Path folder;
  private final StubNode node = new StubNode();

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void savesAnIntactZipWithAnEncoder() throws IOException {
    byte[] zip = zip("encoder.onnx");

    assertThat(download(zip)).hasBinaryContent(zip);
  }

  @Test
  void refusesADamagedEncoder() throws IOException {
    byte[] zip = zip("encoder.onnx");
    zip[zip.length / 2]++;

    assertThatThrownBy(() -> download(zip)).hasMessageContaining("CRC");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void refusesAZipThatBreaksOffBehindTheEncoder() throws IOException {
    byte[] zip = zip("encoder.onnx");

    assertThatThrownBy(() -> download(Arrays.copyOf(zip, zip.length - 30)))
        .hasMessageContaining("could not be saved");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void checksTheHashOfAModelWithoutEncoder() {
    assertThatThrownBy(() -> download(zip("labels.txt")))
        .hasMessageContaining("not those of model");
  }

  @Test
  void savesACopyThatNamesTheModel() throws IOException {
    byte[] copy = zip("labels.txt", ID);

    assertThat(download(copy)).hasBinaryContent(copy);
  }

  @Test
  void refusesACopyOfAnotherModel() {
    assertThatThrownBy(() -> download(zip("labels.txt", "1".repeat(64))))
        .hasMessageContaining("not those of model");
  }

  private Path download(byte[] answer) {
    node.on("/api/v1/models/" + ID + "/content", e -> StubNode.answer(e, 200, "x/y", answer));
    Path target = folder.resolve("model.zip");
    node.client().models().downloadWithEncoder(ID, target, TransferProgress.NONE);
    return target;
  }

  private static byte[] zip(String entry) throws IOException {
    return zip(entry, "");
  }

  private static byte[] zip(String entry, String comment) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      zip.setComment(comment);
      zip.setLevel(Deflater.NO_COMPRESSION);
      zip.putNextEntry(new ZipEntry(entry));
      zip.write(new byte[5000]);
    }
    return bytes.toByteArray();
  }
}
