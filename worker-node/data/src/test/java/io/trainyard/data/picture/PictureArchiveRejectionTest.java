package io.trainyard.data.picture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.awt.Color;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Archives that give no dataset of pictures. */
class PictureArchiveRejectionTest extends PictureReaderFixture {
  @ParameterizedTest
  @ValueSource(
      strings = {"../evil.png", "red/../../x.png", "/etc/x.png", "C:/x.png", "red\\..\\x.png"})
  void rejectsPathsThatLeadOutOfTheArchive(String path) {
    PictureArchiveBuilder pictures =
        new PictureArchiveBuilder().some("red", 8, Color.RED).some("green", 8, Color.GREEN);
    pictures.add(path, new byte[1]);

    assertRejected(pictures.zip(), "leads out of it");
  }

  @Test
  void rejectsFoldersThatHaveOnlyTexts() {
    PictureArchiveBuilder texts = new PictureArchiveBuilder();
    texts.add("red/LICENSE", "free".getBytes(StandardCharsets.UTF_8));
    texts.add("green/LICENSE", "free".getBytes(StandardCharsets.UTF_8));

    assertRejected(texts.zip(), "None of the pictures can be read");
  }

  private void assertRejected(byte[] zip, String why) {
    assertThatThrownBy(() -> read(zip, UploadOptions.NONE))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_DATASET))
        .hasMessageContaining(why);
    assertThat(folder).isDirectoryNotContaining("glob:**.staged");
  }

  @Test
  void rejectsDamagedArchives() {
    byte[] zip =
        new PictureArchiveBuilder().some("red", 8, Color.RED).some("green", 8, Color.GREEN).zip();

    assertRejected(new byte[0], "not a complete zip");
    assertRejected(new byte[100], "not a complete zip");
    assertRejected(Arrays.copyOf(zip, zip.length / 2), "not a complete zip");
    assertRejected(Arrays.copyOfRange(zip, 50, zip.length), "a.zip");
  }

  @Test
  void saysWhatToDoWithArchivesThatHaveNoPictures() {
    PictureArchiveBuilder text = new PictureArchiveBuilder().add("notes.doc", new byte[9]);
    PictureArchiveBuilder nested = new PictureArchiveBuilder().add("cats.zip", new byte[9]);
    PictureArchiveBuilder several =
        new PictureArchiveBuilder().add("cats.rar", new byte[9]).add("dogs.7z", new byte[9]);

    assertRejected(
        text.zip(),
        "has no pictures. 1 file: notes.doc. Put JPEG, PNG or other pictures into one folder for"
            + " each class");
    assertRejected(new PictureArchiveBuilder().zip(), "a.zip is an empty zip archive: pack your");
    assertRejected(nested.zip(), "a.zip contains only another archive, cats.zip: unpack both, and");
    assertRejected(several.zip(), "a.zip contains only archives, such as cats.rar: unpack them");
  }

  @Test
  void saysWhatAFileIsInsteadOfAZip() {
    assertRejected(
        "<!DOCTYPE html><title>Sign in".getBytes(StandardCharsets.UTF_8),
        "a.zip is a web page: download the file again.");
    assertRejected("Rar!\u001A....".getBytes(StandardCharsets.UTF_8), "a.zip is a RAR archive");
  }

  @Test
  void saysOnceWhyNoPictureCanBeRead() {
    PictureArchiveBuilder phone = new PictureArchiveBuilder();
    for (int i = 0; i < 30; i++) {
      phone.add(
          (i % 2 == 0 ? "a/" : "b/") + i + ".jp2", "\0\0\0\fjP  ".getBytes(StandardCharsets.UTF_8));
    }

    assertRejected(
        phone.zip(),
        "None of the pictures can be read: a/0.jp2 is a JPEG 2000 picture: open it in an image editor"
            + " and export it as JPEG or PNG, like 29 other files.");
  }

  @Test
  void rejectsADirectoryThatWouldFillTheMemory() {
    byte[] zip = new PictureArchiveBuilder().some("red", 2, Color.RED).zip();
    ByteBuffer.wrap(zip)
        .order(java.nio.ByteOrder.LITTLE_ENDIAN)
        .putInt(zip.length - 22 + 12, 2_000_000_000);

    assertRejected(zip, "directory is larger");
  }

  @Test
  void rejectsAZipBombBeforeUnpackingAllOfIt() {
    PictureArchiveBuilder pictures = new PictureArchiveBuilder();
    byte[] zeros = new byte[30 << 20];
    for (int i = 0; i < 6; i++) {
      pictures.add((i % 2 == 0 ? "red/" : "green/") + i + ".png", zeros);
    }

    assertRejected(pictures.zip(), "unpacks to far more");
  }

  @Test
  void rejectsArchivesWithMostlyInvalidFiles() {
    PictureArchiveBuilder pictures =
        new PictureArchiveBuilder().some("red", 2, Color.RED).some("green", 2, Color.GREEN);
    for (int i = 0; i < 5; i++) {
      pictures.add("red/x" + i + ".gif", new byte[] {1});
    }

    assertRejected(pictures.zip(), "More than half");
  }

  @Test
  void rejectsASingleClass() {
    assertRejected(
        new PictureArchiveBuilder().some("red", 9, Color.RED).zip(),
        "Put them into one folder for each class");
  }
}
