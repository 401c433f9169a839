package io.trainyard.data.folder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.DatasetFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LabelledArchiveTest {
  private static final FileKind FILMS =
      new FileKind(
          path -> path.ending().equals("avi"),
          "film",
          "films",
          "AVI",
          "avi",
          ImportNote.CLASSES_FROM_NAMES,
          ImportNote.DEEPER_FOLDERS,
          ReasonCode.NO_PICTURES,
          ReasonCode.PICTURES_WITHOUT_CLASSES,
          false);

  @TempDir Path folder;
  private final List<String> labels = new ArrayList<>();

  @Test
  void aTableLabelsFilesOfAnyKind() throws IOException {
    List<String> notes =
        read(
            LabelChoice.DETECTED,
            "file,label\na.avi,cat\nb,dog\n",
            "a.avi",
            "b.AVI",
            "c.avi",
            "d.jpg");

    assertThat(labels).containsExactly("a.avi=cat", "b.AVI=dog");
    assertThat(notes)
        .contains(
            "1 film without a class was left out: c.avi.",
            "1 file that is no film was left out: d.jpg.");
  }

  @Test
  void refusalsNameTheKind() {
    assertThatThrownBy(() -> read(LabelChoice.DETECTED, "", "a.jpg"))
        .hasMessageContaining("has no films");
    assertThatThrownBy(() -> read(LabelChoice.DETECTED, "file\na.avi\n", "a.avi"))
        .hasMessageStartingWith(CodedReason.of(FILMS.withoutClasses(), "films.zip").sentence());
  }

  private List<String> read(LabelChoice choice, String table, String... files) throws IOException {
    Path zip = folder.resolve("films.zip");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
      for (String file : files) {
        out.putNextEntry(new ZipEntry(file));
      }
      out.putNextEntry(new ZipEntry("labels.csv"));
      out.write(table.getBytes(UTF_8));
    }
    try (LabelledArchive archive =
        LabelledArchive.open(DatasetFile.of(zip, "films.zip"), FILMS, folder, null, choice)) {
      return archive.forEach(
          (path, place, entry) -> labels.add(path + "=" + place.className().orElseThrow()));
    }
  }
}
