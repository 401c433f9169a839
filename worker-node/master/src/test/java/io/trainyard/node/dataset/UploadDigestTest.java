package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.node.dataset.upload.UploadDigest;
import io.trainyard.node.dataset.upload.UploadParser;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.DatasetUpload.Content;
import io.trainyard.node.service.UploadedFile;
import io.trainyard.node.testing.SampleRecords;
import io.trainyard.store.table.DatasetTable.DatasetRow;
import io.trainyard.system.file.Digests;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UploadDigestTest {
  private static final String CHANGED =
      "The reader prepares files in another way than before. If that is intended, increase its"
          + " version in UploadDigest, and then change this value.";

  @TempDir Path folder;

  @Test
  void aTableIsPreparedAsThisVersionOfItsReaderDoes() throws IOException {
    StringBuilder table = new StringBuilder("id;width;colour;wild;day;kind\n");
    for (int i = 0; i < 60; i++) {
      table.append(
          "%d;%d,5;%s;%s;%d.3.2026;%s\n"
              .formatted(
                  i,
                  i % 7,
                  i % 3 == 0 ? "red" : "blue",
                  i % 5 == 0 ? "yes" : "no",
                  i % 28 + 1,
                  i % 2 == 0 ? "small" : "large"));
    }
    Path file = Files.writeString(folder.resolve("t.csv"), table);

    assertThat(fingerprint(new Content.Csv(new UploadedFile(file, "t.csv"), null)))
        .as(CHANGED)
        .isEqualTo("cdbbe9224998ae750ed8c3970fec91d3975c39a3032d7fca5ad18cc90036de69");
  }

  @Test
  void picturesArePreparedAsThisVersionOfTheirReaderDoes() throws IOException {
    Path file = folder.resolve("p.zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (int i = 0; i < 12; i++) {
        zip.putNextEntry(new ZipEntry((i % 2 == 0 ? "cat/" : "dog/") + i + ".png"));
        writePicture(i, zip);
      }
    }

    assertThat(fingerprint(new Content.Pictures(new UploadedFile(file, "p.zip"), null)))
        .as(CHANGED)
        .isEqualTo("a50e9787f292bc78ffb84455e8a79b7ec4f29038820bc0423d516196bb0869c5");
  }

  private static void writePicture(int number, OutputStream out) throws IOException {
    BufferedImage picture = new BufferedImage(16, 16, BufferedImage.TYPE_INT_RGB);
    for (int i = 0; i < 256; i++) {
      picture.setRGB(i % 16, i / 16, (i * (number + 1) * 0x010305) & 0xFFFFFF);
    }
    ImageIO.write(picture, "png", out);
  }

  /** A hash of all that the reader makes from the files. */
  private String fingerprint(Content content) throws IOException {
    UploadParser parser = new UploadParser(FreeDiskCheck.of(folder, 1));
    MessageDigest hash = Digests.sha256();
    try (ParsedDataset dataset =
        parser.read(new DatasetUpload("d", content, UploadOptions.NONE, false, null), folder)) {
      hash.update(Json.bytes(List.of(dataset.balance().names(), dataset.features())));
      hash.update(Json.bytes(Objects.requireNonNull(dataset.preparation())));
      IndexedItems items = dataset.training();
      for (long index = 0; index < items.items(); index++) {
        hash.update(Json.bytes(dataset.arrangement().splits().splitOf(index)));
        ByteBuffer item = ByteBuffer.allocate(items.itemBytes());
        items.read(index, item);
        hash.update(item.flip());
        hash.update((byte) items.label(index));
      }
    }
    return HexFormat.of().formatHex(hash.digest());
  }

  @Test
  void anOtherReadingHasTheSameFilesAndOptions() {
    assertThat(UploadDigest.isOtherReading("csv/1/ab/none", "csv/2/ab/none")).isTrue();
    assertThat(UploadDigest.isOtherReading("csv/2/ab/none", "csv/2/ab/none")).isFalse();
    assertThat(UploadDigest.isOtherReading("csv/1/ab/none", "csv/2/cd/none")).isFalse();
    assertThat(UploadDigest.isOtherReading("csv/1/ab/none", "pictures/2/ab/none")).isFalse();
    assertThat(UploadDigest.isOtherReading("csv/1/ab/none", "csv/2/ab/none/{}")).isFalse();
  }

  @Test
  void theRefusalOfATakenNameSaysWhoseFilesTheOtherDatasetHas() {
    List<DatasetRow> stored =
        List.of(new DatasetRow(view("old-id", "iris"), Set.of("csv/1/ab/none")));

    DatasetPublisher.checkName(stored, "old-id", "iris", "csv/2/ab/none");
    DatasetPublisher.checkName(stored, "new-id", "iris 2", "csv/2/ab/none");
    assertThatThrownBy(() -> DatasetPublisher.checkName(stored, "new-id", "iris", "csv/2/ab/none"))
        .hasMessage(
            "The name iris belongs to dataset old-id, which an older version of Trainyard made from"
                + " the same files in another way. Choose another, or remove that one.");
    assertThatThrownBy(() -> DatasetPublisher.checkName(stored, "new-id", "iris", "csv/2/cd/none"))
        .hasMessageContaining("dataset old-id, which holds other data. Choose another");
  }

  private static DatasetView view(String id, String name) {
    return SampleRecords.datasetView(
        id,
        name,
        "upload",
        false,
        Instant.EPOCH,
        List.of(4),
        2,
        List.of("a", "b"),
        9,
        0,
        0,
        1,
        1,
        1,
        1,
        List.of(),
        null,
        null);
  }
}
