package io.trainyard.data.table.file;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.TextEncoding;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.staging.DatasetFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The letters of tables, in a detected or a named encoding. */
@SuppressWarnings("NullAway.Init")
class TextEncodingTest {
  private static final String POLISH = "Płeć,wiek\nmężczyzna,30\nkobieta,41\n";

  @TempDir Path folder;

  private record Read(String text, List<String> warnings) {}

  private Read read(byte[] bytes, @Nullable String encoding) throws IOException {
    DatasetFile file = DatasetFile.of(Files.write(folder.resolve("t.csv"), bytes), "t.csv");
    try (TableText text = TableText.open(file.withEncoding(TextEncoding.named(encoding)), folder);
        Reader reader = text.reader()) {
      return new Read(IOUtils.toString(reader), text.warnings());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "windows-1252"})
  void readsWesternLettersAlsoIfTheFirstComesLate(String encoding) throws IOException {
    String words =
        "Bär;Bör / männlich;weiblich / ÄRGER;ÜBUNG;GRÖSSE / Weiß / État;Âge / "
            + "Québec / Crème brûlée / año;niño / São Paulo;não / città;più / Køn;Mænd / "
            + "Temp (°C) / 5 €;12 € / 1\u00A0234 / don’t – “quoted”";
    for (String cell : words.split(" / ", -1)) {
      for (int rows : new int[] {0, 20_000}) {
        String table = "size,kind\r\n" + "1.5,plain\r\n".repeat(rows) + "2," + cell + "\r\n";

        assertThat(read(table.getBytes(Charset.forName(encoding)), null).text()).isEqualTo(table);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"windows-1251, мужчина, женщина", "Shift_JIS, はい, いいえ", "GB18030, 合格, 不合格"})
  void detectsOtherCodePagesAndNamesThem(String encoding, String one, String other)
      throws IOException {
    String table = "size,kind\n" + "1,%s\n2,%s\n".formatted(one, other).repeat(20);

    Read read = read(table.getBytes(Charset.forName(encoding)), null);

    assertThat(read.text()).isEqualTo(table);
    assertThat(read.warnings())
        .containsExactly(
            "t.csv was read in the encoding %s. If letters are wrong, name another encoding."
                .formatted(encoding));
  }

  @ParameterizedTest
  @ValueSource(strings = {"windows-1250", "IBM852", "UTF-16LE", "UTF-16BE", "UTF-8"})
  void readsTheNamedEncodingAlsoInCompressedFiles(String encoding) throws IOException {
    byte[] plain = POLISH.getBytes(Charset.forName(encoding));
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      out.write(plain);
    }

    assertThat(read(plain, encoding).text()).isEqualTo(POLISH);
    assertThat(read(packed.toByteArray(), encoding).text()).isEqualTo(POLISH);
  }

  /** The library takes so few German letters for Greek. */
  @Test
  void aWrongGuessIsShownAndCanBeCorrected() throws IOException {
    String table = "size,kind\n2,Größe (m²);Fläche\n";
    byte[] bytes = table.getBytes(Charset.forName("windows-1252"));

    assertThat(read(bytes, null).warnings()).singleElement().asString().contains("ISO-8859-7");
    assertThat(read(bytes, "windows-1252").text()).isEqualTo(table);
  }

  @Test
  void aByteOrderMarkOverridesTheNamedEncoding() throws IOException {
    assertThat(read(("\uFEFF" + POLISH).getBytes(UTF_8), "windows-1250"))
        .isEqualTo(new Read(POLISH, List.of()));
  }

  @Test
  void doesNotGuessTheEncodingOfTheTextThatItConvertedItself() throws IOException {
    assertThat(read("{\"a\":\"garçon\"}\n{\"a\":\"x\"}".getBytes(UTF_8), null))
        .isEqualTo(new Read("a\ngarçon\nx\n", List.of()));
  }

  @Test
  void asksForTheEncodingOfUtf16WithoutAMark() {
    assertThatThrownBy(() -> read("a,b\n1,2\n".getBytes(UTF_16LE), null))
        .hasMessageContaining("the encoding UTF-16LE");
  }

  @Test
  void warnsOfBytesThatDoNotFitTheEncoding() throws IOException {
    byte[] table = "Größe,Fläche,Länge\n".getBytes(UTF_8);
    table[2] = 'x';

    Read read = read(table, "UTF-8");

    assertThat(read.text()).contains("\uFFFD", "Fläche,Länge");
    assertThat(read.warnings()).containsExactly("t.csv has damaged letters, which became \uFFFD.");
  }

  @Test
  void refusesAnUnknownEncoding() {
    assertThatThrownBy(() -> UploadOptions.of(Map.of("encoding", "no such")))
        .hasMessageStartingWith("encoding must be a name such as UTF-8");
  }
}
