package io.trainyard.data.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFolderReaderTest {
  private static final String RUSSIAN = "Посылка пришла очень поздно, и коробка была мокрая.";

  private final TableFixture tables;
  private final Map<String, byte[]> files = new TreeMap<>();

  TextFolderReaderTest(@TempDir Path folder) {
    this.tables = new TableFixture(folder);
  }

  private void add(String folder, int count) {
    for (int i = 0; i < count; i++) {
      files.put(
          folder + "/" + i + ".txt",
          ("This is text " + files.size() + "\r\n").getBytes(StandardCharsets.UTF_8));
    }
  }

  private DatasetFile archive() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (var file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue());
      }
    }
    return tables.file("texts.zip", bytes.toByteArray());
  }

  private ParsedDataset read() throws IOException {
    return read(Map.of());
  }

  private ParsedDataset read(Map<String, String> options) throws IOException {
    return new TextFolderReader(false).read(upload(options));
  }

  private Upload upload(Map<String, String> options) throws IOException {
    return new Upload(
        Upload.SentAs.ARCHIVE,
        archive(),
        Optional.empty(),
        UploadOptions.of(options),
        tables.folder(),
        TableFixture.limits());
  }

  @Test
  void theNamesOfFoldersCanBeNumbers() throws IOException {
    add("1", 4);
    add("4.5", 4);

    ParsedDataset dataset = read(Map.of("predict", "number"));

    NumberLabel label = Objects.requireNonNull(NumberLabel.of(dataset.preparation()));
    assertThat(label.textOf(dataset.training().labelValues(7)[0])).isEqualTo("4.5");
  }

  @Test
  void namesAWildNumber() throws IOException {
    IntStream.rangeClosed(1, 5).forEach(stars -> add("" + stars, 40));
    add("5000", 1);

    assertThat(read(Map.of("predict", "number")).warnings())
        .contains(ImportNote.WILD_LABEL.sentence("number", "5000", "1", "5"));
  }

  @Test
  void mergesSimilarClassesIfAsked() throws IOException {
    List.of("Good", "good.", "bad").forEach(name -> add(name, 4));

    assertThat(read().warnings()).anyMatch(warning -> warning.contains("--merge-classes"));
    assertThat(read(Map.of("mergeClasses", "true")).balance().names())
        .containsExactly("Good", "bad");
  }

  @Test
  void foldersTellSplitsAndClasses() throws IOException {
    for (String name : List.of("bad", "good")) {
      add("all/train/" + name, 4);
      add("all/val/" + name, 1);
      add("all/test/" + name, 2);
    }
    files.put("all/LICENSE", new byte[] {'x'});

    assertThat(new TextFolderReader(false).recognises(upload(Map.of()))).isTrue();
    try (ParsedDataset read = read()) {
      assertThat(read.balance().names()).containsExactly("bad", "good");
      assertThat(TableFixture.texts(read.training())).hasSize(8).startsWith("This is text 0");
      assertThat(read.validation().orElseThrow().items()).isEqualTo(2);
      assertThat(read.testItems()).isEqualTo(4);
      assertThat(read.warnings())
          .containsExactly("1 file that is no text was left out: all/LICENSE.");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "windows-1251"})
  void eachFileHasItsOwnEncoding(String encoding) throws IOException {
    add("bad", 4);
    add("good", 4);
    files.put("good/ru.txt", RUSSIAN.getBytes(Charset.forName(encoding)));

    try (ParsedDataset read = read()) {
      assertThat(TableFixture.texts(read.training())).endsWith(RUSSIAN);
    }
  }

  @Test
  void theNamedEncodingAppliesToTheFilesInTheArchive() throws IOException {
    add("bad", 4);
    add("good", 4);
    files.put("good/pl.txt", "Żółty gołąb".getBytes(Charset.forName("windows-1250")));

    try (ParsedDataset read = read(Map.of("encoding", "windows-1250"))) {
      assertThat(TableFixture.texts(read.training())).endsWith("Żółty gołąb");
    }
  }

  @Test
  void emptyAndBinaryFilesAreFaultsAndLongOnesAreCut() throws IOException {
    add("bad", 4);
    add("good", 4);
    files.put("bad/blank.txt", new byte[] {' ', '\n'});
    files.put("bad/pdf.txt", "%PDF-1.7".getBytes(StandardCharsets.UTF_8));
    files.put("good/long.txt", "中".repeat(100_000).getBytes(StandardCharsets.UTF_8));

    try (ParsedDataset read = read()) {
      assertThat(read.firstFaults())
          .extracting(DatasetFault::words)
          .containsExactly("bad/blank.txt is empty", "bad/pdf.txt is no text file");
      assertThat(TableFixture.texts(read.training())).endsWith("中".repeat(1365));
      assertThat(read.warnings())
          .containsExactly("In column text, 1 of 9 texts were cut to their first 4096 bytes.");
    }
  }

  @Test
  void refusesTextsWithoutFoldersForClasses() {
    add("all", 8);

    assertThatThrownBy(this::read).hasMessageContaining("one folder for each class");
  }

  @Test
  void picturesWithATextForEachStayPictures() throws IOException {
    add("cat", 3);
    IntStream.range(0, 3).forEach(i -> files.put("cat/" + i + ".jpg", new byte[1]));

    assertThat(new TextFolderReader(false).recognises(upload(Map.of()))).isFalse();
  }
}
