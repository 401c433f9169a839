package io.trainyard.data.table.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.staging.DatasetFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The text that spreadsheets, ARFF and JSON Lines become. */
@SuppressWarnings("NullAway.Init")
class ConvertedFileTest {
  private static final String ARFF =
      "@relation r\n@attribute a string\n@attribute b string\n@data\n";
  private static final String CHARACTERS = "an ,%'\"\\\n\t{}$\u00D6";

  @TempDir Path folder;

  private DatasetFile file(String name, String text) throws IOException {
    return DatasetFile.of(Files.writeString(folder.resolve(name), text), name);
  }

  private DatasetFile zip(Map<String, String> parts) throws IOException {
    Path path = folder.resolve("book");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(path))) {
      for (var part : parts.entrySet()) {
        zip.putNextEntry(new ZipEntry(part.getKey()));
        zip.write(part.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }
    return DatasetFile.of(path, "book");
  }

  private String text(DatasetFile file) throws IOException {
    try (ConvertedFile converted = ConvertedFile.of(file, folder)) {
      return Files.readString(converted.path());
    }
  }

  @Test
  void sparseRowsOfArffLeaveOutZerosAndFirstWords() throws IOException {
    String head =
        "@relation r\n@attribute n real\n@attribute c {'dark red',blue}\n@attribute s string\n@data\n";

    assertThat(text(file("a.arff", head + "{}\n{0 1.5, 2 'a, }'} % note\n{0 ?,1 blue}, {3}")))
        .isEqualTo("n,c,s\n0,dark red\n1.5,dark red,\"a, }\"\n?,blue\n");
    assertThatThrownBy(() -> text(file("a.arff", head + "{3 1}")))
        .hasMessage("a.arff line 6 is no sparse row of its 3 columns.");
  }

  /** The text of a cell, which stands in a workbook after three ones. */
  private String excel(String properties, String format, String cell) throws IOException {
    String one = "<c><v>1</v></c>";
    Map<String, String> parts =
        Map.of(
            "xl/workbook.xml",
            "<w xmlns:x15='x'>" + properties + "<sheet id='r'/></w>",
            "xl/_rels/workbook.xml.rels",
            "<Relationship Id='r' Target='s.xml'/>",
            "xl/styles.xml",
            "<s><numFmt numFmtId='170' formatCode='%s'/><cellXfs><xf numFmtId='170'/></cellXfs></s>"
                .formatted(format),
            "xl/s.xml",
            "<s><row>" + one + one + "</row><row>" + one + one + cell + "</row></s>");
    return text(zip(parts)).replaceFirst("^1,1\n1,1,?", "").stripTrailing();
  }

  private DatasetFile ods(String content) throws IOException {
    return zip(
        Map.of("META-INF/manifest.xml", "", "content.xml", "<x xmlns:c='c'>" + content + "</x>"));
  }

  private static String sheet(String attributes, String cell) {
    String row =
        "<table-row><table-cell value-type='float' value='1' number-columns-repeated='2'/>";
    return "<table %s>%s</table-row>%s%s</table-row></table>".formatted(attributes, row, row, cell);
  }

  @Test
  void countsDaysFrom1904DespiteTheExtensionOfExcel2013() throws IOException {
    String properties = "<workbookPr date1904='1'/><x15:workbookPr/>";

    assertThat(excel(properties, "d/m/yy", "<c s='0'><v>43830</v></c>")).isEqualTo("2024-01-01");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      value = {
        "#,##0.00 USD ~ 45292 ~ 45292",
        "#,##0_D_M;-#,##0 DM ~ 45292 ~ 45292",
        "[magenta]0.0 ~ 45292 ~ 45292",
        "Standard ~ 45292 ~ 45292",
        "0_% ~ 45292 ~ 45292",
        "0.0% ~ 0.125 ~ 12.5%",
        "[$-409]d\\-mmm\\-yy;@ ~ 45292 ~ 2024-01-01",
        "[=0]\"\";yyyy-mm-dd ~ 45292 ~ 2024-01-01",
        "yyyy-mm-dd hh:mm:ss.000 ~ 45292.5 ~ 2024-01-01T12:00",
        "yyyy-mm-dd ~ 1 ~ 1900-01-01",
        "yyyy-mm-dd hh:mm:ss ~ 45292.5000002315 ~ 2024-01-01T12:00:00.020",
        "mm:ss.0 ~ 0.500000231481481 ~ 12:00:00.020",
        "[h]:mm:ss.00 ~ 1.50000023148148 ~ 36:00:00.020",
        "[h]:mm ~ 1.5 ~ 36:00:00",
        "General ~ 1e999999999 ~ 1e999999999",
      })
  void readsANumberAsItsFormatMeansIt(String format, String number, String expected)
      throws IOException {
    assertThat(excel("", format, "<c s='0'><v>" + number + "</v></c>")).isEqualTo(expected);
  }

  @Test
  void readsTheTextsOfExcelAsItShowsThem() throws IOException {
    String runs = "<is> <r> <t>a</t> </r> <r><t>b_x0009_c_x005F_x0009_</t></r></is>";

    assertThat(excel("", "", "<c t='inlineStr'>" + runs + "</c>")).isEqualTo("ab\tc_x0009_");
    assertThat(excel("", "", "<c t='s'><v/></c><c t='b'/>")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      value = {
        "><p>a</p> <p>b<line-break/>c</p> ~ \"a|b|c\"",
        "><p>a<s c='2'/><span>b</span><tab/>c</p> ~ a  b\tc",
        "><annotation><p>note</p></annotation><custom-shape><p>x</p></custom-shape><p>a</p> ~ a",
        "value-type='string' string-value='a'><p>Mr a</p> ~ a",
        "value-type='time' time-value='PT36H05M00S'><p>12:05</p> ~ 36:05:00",
        "value-type='time' time-value='PT12H00M00.019999999S'><p>12:00</p> ~ 12:00:00.020",
        "value-type='float' value='0' c:value-type='error'><p>Err:502</p> ~ ''",
      })
  void readsTheCellsOfLibreOffice(String cell, String expected) throws IOException {
    String text = text(ods(sheet("", "<table-cell " + cell + "</table-cell>")));

    assertThat(text.replaceFirst("^1,1\n1,1,?", "").strip().replace('\n', '|')).isEqualTo(expected);
  }

  @Test
  void readsTheFirstVisibleSheetOfLibreOfficeAndNamesIt() throws IOException {
    String content =
        "<style name='h'><table-properties display='false'/></style>"
            + sheet("style-name='h'", "")
            + sheet("name='New'", "<table-cell><p>new</p></table-cell>")
            + sheet("name='Old'", "");

    try (ConvertedFile converted = ConvertedFile.of(ods(content), folder)) {
      assertThat(converted.path()).content().contains("new");
      assertThat(converted.warnings())
          .containsExactly("Of the 2 sheets of book, only New was read.");
    }
  }

  @Test
  void readsTheNamesCommentsAndMarksOfWeka() throws IOException {
    String arff =
        """
        \uFEFF@relation r
        @attribute 'it\\'s' { t}\r
        @attribute b string
        @attribute class{x,y}
        @data % rows
        % 1,2,3
        t, O'Neil 5%, x % so, so\r
        ?\t?\t'y z'
        %
        """;

    assertThat(text(file("a.arff", arff))).isEqualTo("it's,b,class\nt,O'Neil 5%,x\nf,?,y z\n");
  }

  @Test
  void readsNestedFieldsListsAndGapsOfJsonLines() throws IOException {
    String lines =
        "{\"a\":1.50,\"b\":{\"c\":[1,2]}}\r\n\n{\"d\":\"\\ud83d\",\"a\":null}\n{\"a\":NaN}";

    assertThat(text(file("rows.txt", lines))).isEqualTo("a,b.c,d\n1.50,\"1, 2\"\n,,?\nNaN\n");
    assertThat(text(file("one.jsonl", "{\"a\":true}"))).isEqualTo("a\ntrue\n");
  }

  @Test
  void takesDeclaredNamesForTheHeaderEvenIfTheyLookLikeValues() throws IOException {
    DatasetFile file = file("a.jsonl", "{\"10\":1,\"50\":2}\n".repeat(3));

    try (TableText text = TableText.open(file, folder)) {
      assertThat(LayoutDetection.detect(text, null, (Boolean) null, List.of()).names())
          .containsExactly("10", "50");
    }
  }

  @Test
  void namesTheLineThatCannotBeRead() {
    assertThatThrownBy(() -> text(file("a.jsonl", "{\"a\":1}\n{\"a\":2\n{\"a\":3}")))
        .hasMessage("a.jsonl line 2 is no complete JSON object in UTF-8.");
    assertThatThrownBy(() -> text(file("a.jsonl", "{\"a\":1}\n[2]")))
        .hasMessageContaining("line 2");
    assertThatThrownBy(() -> text(file("a.arff", ARFF + "1,2\n'3,4\n")))
        .hasMessage("a.arff line 6 has a quote that is never closed.");
    assertThat(folder).isDirectoryNotContaining("glob:**table-*");
  }

  @Test
  void readsAnyTextsAsTheyWereWritten() throws IOException {
    Random random = new Random(7);
    StringBuilder arff = new StringBuilder(ARFF);
    StringBuilder json = new StringBuilder();
    StringBuilder expected = new StringBuilder("a,b\n");
    ObjectMapper mapper = new ObjectMapper();
    for (int i = 0; i < 1000; i++) {
      String cell = "x" + randomText(random, CHARACTERS);
      String escaped = cell.replaceAll("['\\\\]", "\\\\$0").replace("\n", "\\n");
      arff.append("'%s'%s%d\n".formatted(escaped, random.nextBoolean() ? " , " : "\t", i));
      json.append("{\"a\":%s,\"b\":%d}\n".formatted(mapper.writeValueAsString(cell), i));
      expected.append(Csv.unixLine(List.of(cell, Integer.toString(i)), ','));
    }

    assertThat(text(file("a.arff", arff.toString()))).isEqualTo(expected.toString());
    assertThat(text(file("a.jsonl", json.toString()))).isEqualTo(expected.toString());
  }

  @Test
  void readsOrRefusesAnyLine() throws IOException {
    Random random = new Random(8);
    for (int i = 0; i < 300; i++) {
      String start = i % 2 == 0 ? ARFF : "{\"a\":1}\n{\"b\":";
      try {
        assertThat(text(file("a", start + randomText(random, CHARACTERS + "[]1:"))))
            .startsWith("a,b\n");
      } catch (TrainyardException e) {
        assertThat(e).hasMessageMatching("a line \\d+ .*");
      }
    }
  }

  private static String randomText(Random random, String characters) {
    StringBuilder text = new StringBuilder();
    random
        .ints(random.nextInt(9), 0, characters.length())
        .forEach(i -> text.append(characters.charAt(i)));
    return text.toString();
  }
}
