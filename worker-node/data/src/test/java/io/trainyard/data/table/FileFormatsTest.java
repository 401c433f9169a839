package io.trainyard.data.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.predict.PredictionRowPreparerTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables that are no text with commas: workbooks, archives, and what other programs print. */
@SuppressWarnings("NullAway.Init")
class FileFormatsTest {
  private static final int ROWS = 24;

  @TempDir Path folder;

  private TableFixture tables;

  @BeforeEach
  void open() {
    tables = new TableFixture(folder);
  }

  private static String rows(String format) {
    return IntStream.range(0, ROWS)
        .mapToObj(i -> format.formatted(i * 1.25, i % 2 == 0 ? "A & B" : "C", i + 2, i % 28 + 1))
        .collect(Collectors.joining("\n"));
  }

  private static byte[] zip(Map<String, String> entries) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, String> entry : entries.entrySet()) {
        zip.putNextEntry(new ZipEntry(entry.getKey()));
        zip.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }
    return bytes.toByteArray();
  }

  private static Map<String, String> workbook(String sheet) {
    Map<String, String> parts = new LinkedHashMap<>();
    parts.put(
        "xl/workbook.xml",
        "<workbook xmlns:r='r'><sheets><sheet name='Cover' r:id='r1'/><sheet name='Data' r:id='r2'/>"
            + "</sheets></workbook>");
    parts.put(
        "xl/_rels/workbook.xml.rels",
        "<Relationships><Relationship Id='r1' Target='worksheets/sheet1.xml'/>"
            + "<Relationship Id='r2' Target='/xl/worksheets/sheet2.xml'/></Relationships>");
    parts.put(
        "xl/styles.xml",
        "<styleSheet><numFmts><numFmt numFmtId='170' formatCode='dd/mm/yyyy'/></numFmts><cellXfs>"
            + "<xf numFmtId='0'/><xf numFmtId='170'/></cellXfs></styleSheet>");
    parts.put(
        "xl/sharedStrings.xml",
        "<sst><si><t>length</t></si><si><r><t>da</t></r><r><t>y</t></r><rPh><t>x</t></rPh></si>"
            + "<si><t>kind</t></si><si><t>A &amp; B</t></si><si><t>C</t></si></sst>");
    parts.put("xl/worksheets/sheet1.xml", "<worksheet><sheetData/></worksheet>");
    parts.put("xl/worksheets/sheet2.xml", sheet);
    return parts;
  }

  private static String sheet() {
    String rows =
        IntStream.range(0, ROWS)
            .mapToObj(i ->
                "<row><c r='A%d'><v>%s</v></c><c r='B%d' s='1'><v>%d</v></c><c r='D%d' t='s'><v>%d</v></c></row>"
                    .formatted(i + 2, i * 1.25, i + 2, 46000 + i, i + 2, 3 + i % 2))
            .collect(Collectors.joining());
    return "<worksheet><sheetData><row><c r='A1' t='s'><v>0</v></c><c r='B1' t='s'><v>1</v></c>"
        + "<c r='D1' t='s'><v>2</v></c></row>"
        + rows
        + "</sheetData></worksheet>";
  }

  private void assertRead(DatasetFile file) throws IOException {
    try (ParsedDataset table = tables.read(file, Optional.empty())) {
      assertThat(table.training().items()).isEqualTo(ROWS);
      assertThat(table.columns()).containsExactly("length", "day");
      assertThat(table.balance().names()).containsExactly("A & B", "C");
      assertThat(TableFixture.value(table, 5, 0)).isCloseTo(6.25, within(1e-5));
      assertThat(TableFixture.column(table, "day").use()).isEqualTo(ColumnUse.DATE);
      PredictionRowPreparerTest.assertSameNumbers(table, file, folder);
    }
    assertThat(folder).isDirectoryNotContaining("glob:**table-*");
  }

  @Test
  void readsAWorkbookOfExcel() throws IOException {
    DatasetFile file = tables.file("book.csv", zip(workbook(sheet())));

    assertRead(file);
    try (ParsedDataset table = tables.read(file, Optional.empty())) {
      assertThat(table.warnings())
          .hasSize(2)
          .startsWith("Of the 2 sheets of book.csv, only Data was read.");
      assertThat(TableFixture.column(table, "day").lowest()).isEqualTo("2025-12-09");
    }
  }

  @Test
  void readsAWorkbookWithManyEscapedCharacters() throws IOException {
    Map<String, String> parts = workbook(sheet());
    String more = "<si><t>&lt;br /&gt;</t></si>".repeat(60_000) + "</sst>";
    parts.replaceAll((_, strings) -> strings.replace("</sst>", more));

    assertRead(tables.file("book.xlsx", zip(parts)));
  }

  @Test
  void readsPercentagesAndRepeatedRowsOfASpreadsheetLikeTheirCsvFile() throws IOException {
    StringBuilder rows = new StringBuilder();
    StringBuilder csv = new StringBuilder("share,kind\n");
    for (int i = 0; i < 10; i++) {
      String kind = i % 2 == 0 ? "a" : "b";
      rows.append("<t:table-row t:number-rows-repeated='3'><t:table-cell o:value-type='percentage'")
          .append(
              " o:value='0.%d5'/><t:table-cell><text:p>%s</text:p></t:table-cell>"
                  .formatted(i, kind))
          .append("</t:table-row>");
      csv.append("%d5%%,%s\n".formatted(i, kind).replaceFirst("^0", "").repeat(3));
    }
    String content =
        "<o:x xmlns:o='o' xmlns:t='t' xmlns:text='p'><t:table><t:table-row><t:table-cell>"
            + "<text:p>share</text:p></t:table-cell><t:table-cell><text:p>kind</text:p>"
            + "</t:table-cell></t:table-row>"
            + rows
            + "</t:table></o:x>";
    byte[] sheet =
        zip(
            Map.of(
                "mimetype",
                "application/vnd.oasis.opendocument.spreadsheet",
                "content.xml",
                content));

    try (ParsedDataset expected = tables.read(csv.toString());
        ParsedDataset table = tables.read(tables.file("t.ods", sheet), Optional.empty())) {
      assertThat(table.training().items()).isEqualTo(30);
      assertThat(table.features()).isEqualTo(expected.features());
      assertThat(TableFixture.column(table, "share").highest()).isEqualTo("95");
    }
  }

  @Test
  void readsASpreadsheetOfLibreOffice() throws IOException {
    String rows =
        rows(
            "<table:table-row><table:table-cell office:value-type='float' office:value='%s'/>"
                + "<table:table-cell office:value-type='date' office:date-value='2026-03-%4$02d'/>"
                + "<table:table-cell table:number-columns-repeated='2'/>"
                + "<table:table-cell office:value-type='string'><text:p>%2$s</text:p></table:table-cell>"
                + "<table:table-cell table:number-columns-repeated='16379'/></table:table-row>");
    String content =
        "<office:x xmlns:office='o' xmlns:table='t' xmlns:text='p'><table:table><table:table-row>"
            + "<table:table-cell><text:p>length</text:p></table:table-cell>"
            + "<table:table-cell><text:p>day</text:p></table:table-cell><table:table-cell/>"
            + "<table:table-cell/><table:table-cell><text:p>kind</text:p></table:table-cell>"
            + "</table:table-row>"
            + rows.replace("A & B", "A &amp; B")
            + "<table:table-row table:number-rows-repeated='1048000'><table:table-cell"
            + " table:number-columns-repeated='16384'/></table:table-row></table:table></office:x>";

    assertRead(
        tables.file(
            "table.ods",
            zip(
                Map.of(
                    "mimetype",
                    "application/vnd.oasis.opendocument.spreadsheet",
                    "content.xml",
                    content))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      value = {
        "'% comment\n@RELATION x\n@attribute length numeric\n@attribute ''day'' date\n"
            + "@attribute kind {''A & B'',C}\n@data\n' > '%s,2026-03-%4$02d,''%2$s'''",
        "'+--+--+--+\n| length | day | kind |\n+--+--+--+\n' > '| %s | 2026-03-%4$02d | %2$s |'",
        "' length | day | kind\n---+----+---\n' > ' %s | 2026-03-%4$02d | %2$s'",
        "'| length | day | kind |\n|---|:--:|---|\n' > '| %s | 2026-03-%4$02d | %2$s |'",
        "'sep=;\nlength;day;kind\n' > '%s;%4$d.3.2026;%2$s'",
        "'length   day      kind\n' > '%s   2026-03-%4$02d   \"%2$s\"'",
        "'\"length\" \"day\" \"kind\"\n' > '\"%3$d\" %s 2026-03-%4$02d \"%2$s\"'",
        "'# made by a program\n\nlength\tday\tkind\n' > '%s\t3/%4$d/2026\t%2$s'",
      })
  void readsWhatOtherProgramsWrite(String head, String row) throws IOException {
    assertRead(tables.file("table.txt", head + rows(row) + "\n\n(24 rows)\n"));
  }

  @Test
  void readsWekaTablesAfterManyComments() throws IOException {
    String preamble = "% 4. tumor-size: 0-4, 5-9, 10-14\n\n".repeat(400);
    String columns =
        "@relation x\n@attribute length numeric\n@attribute day date\n@attribute kind {A}\n@data\n";

    assertRead(tables.file("table.arff", preamble + columns + rows("%s,2026-03-%4$02d,'%2$s'")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "XL\\"})
  void findsThePartsOfAWorkbookInOtherFolders(String prefix) throws IOException {
    Map<String, String> parts = new LinkedHashMap<>();
    workbook(sheet()).forEach((name, xml) -> parts.put(name.replace("xl/", prefix), xml));

    assertRead(tables.file("book.xlsx", zip(parts)));
  }

  @Test
  void readsJsonLines() throws IOException {
    String lines = rows("{\"length\": %s, \"day\": \"2026-03-%4$02d\", \"kind\": \"%2$s\"}");

    assertRead(tables.file("table.jsonl", lines));
    assertRead(tables.file("table.zip", zip(Map.of("rows.ndjson", lines, "README.md", "Rows"))));
  }

  @Test
  void learnsFromTheShoppingBasketsOfWeka() throws IOException {
    String columns = "@relation x\n@attribute tea { t}\n@attribute class {low,high}\n@data\n";

    try (ParsedDataset table = tables.read(columns + "t,high\n?,low\n".repeat(12))) {
      assertThat(TableFixture.column(table, "tea").use()).isEqualTo(ColumnUse.YES_NO);
    }
  }

  @Test
  void refusesArchivesWithoutOneTable() throws IOException {
    DatasetFile two = tables.file("two.zip", zip(Map.of("a.csv", "a,b", "b.csv", "a,b")));
    DatasetFile word = tables.file("a.docx", zip(Map.of("word/document.xml", "<x/>")));
    DatasetFile cut = tables.file("cut.zip", java.util.Arrays.copyOf(zip(workbook(sheet())), 900));

    assertThatThrownBy(() -> tables.read(two, Optional.empty()))
        .hasMessageContaining("two.zip holds 2 tables, such as");
    assertThatThrownBy(() -> tables.read(word, Optional.empty()))
        .hasMessageContaining("a.docx is a Word document, not a table.");
    assertThatThrownBy(() -> tables.read(cut, Optional.empty()))
        .hasMessageContaining("cut.zip is damaged or cut off");
  }

  @Test
  void saysWhatToDoWithArchivesWithoutATable() throws IOException {
    DatasetFile empty = tables.file("empty.zip", zip(Map.of()));
    DatasetFile nested = tables.file("data.zip", zip(Map.of("titanic.zip", "PK")));
    DatasetFile rar = tables.file("titanic.csv", "Rar!\u001A\u0007");

    assertThatThrownBy(() -> tables.read(empty, Optional.empty()))
        .hasMessageStartingWith("empty.zip is an empty zip archive: pack your files again");
    assertThatThrownBy(() -> tables.read(nested, Optional.empty()))
        .hasMessageStartingWith("data.zip contains only another archive, titanic.zip: unpack both");
    assertThatThrownBy(() -> tables.read(rar, Optional.empty()))
        .hasMessage("titanic.csv is a RAR archive: unpack it, and add the table that it contains.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      value = {
        "<c r='ZZZZZZZZ1'><v>1</v></c> ~ more than the limit of 50,000 columns",
        "<c r='A3' t='s'><v>99</v></c> ~ is a damaged workbook",
        "<c r='A3'><v>1</c> ~ is a damaged spreadsheet",
        "&unknown; ~ is a damaged spreadsheet",
      })
  void refusesDamagedWorkbooks(String cell, String reason) throws IOException {
    String sheet = sheet().replaceFirst("</row>", "</row><row>" + cell + "</row>");
    DatasetFile file = tables.file("book.xlsx", zip(workbook(sheet)));

    assertThatThrownBy(() -> tables.read(file, Optional.empty())).hasMessageContaining(reason);
    assertThat(folder).isDirectoryNotContaining("glob:**table-*");
  }

  @Test
  void findsASecondTable() {
    String first = "length,day,kind\n" + rows("%s,2026-03-%4$02d,%2$s");

    assertThatThrownBy(() -> tables.read(first + "\n\nname,size,price,x\n" + "a,1,2,3\n".repeat(9)))
        .hasMessage(
            "table.csv holds two tables; the second starts on line 27. Save each in a file of its"
                + " own.");
    assertThatThrownBy(() -> tables.read(first + "\n\nname,size,price\n" + "a,1,2\n".repeat(9)))
        .hasMessageContaining("the second starts on line 27.");
  }

  /** SQL Server's sqlcmd pads the cells, and Oracle repeats the header on each page. */
  @ParameterizedTest
  @ValueSource(strings = {"\n(24 rows affected)\n", "\n24 rows selected.\n", ""})
  void readsQueryResultsWithBlanksInTheirCells(String footer) throws IOException {
    String head = "name            size kind\n--------------- ---- -----\n";
    StringBuilder text = new StringBuilder(head);
    for (int i = 0; i < 24; i++) {
      text.append(i == 12 ? "\n" + head : "");
      String name = i % 3 == 0 ? "dark red" : i % 3 == 1 ? "Köln am Rhein" : "";
      text.append("%-15s %4d %-5s\n".formatted(name, i * i % 19, i % 2 == 0 ? "a b" : "c"));
    }
    for (String written : new String[] {text + footer, "\uFEFF" + text + footer}) {
      try (ParsedDataset table = tables.read(written)) {
        assertThat(table.columns()).containsExactly("name", "size");
        assertThat(table.balance().names()).containsExactly("a b", "c");
        assertThat(table.training().items()).isEqualTo(24);
        assertThat(table.faultCount()).isZero();
      }
    }
  }

  @Test
  void leavesOutTheRowCountBelowCellsWithBlanksBetween() throws IOException {
    String rows = "1.5 2 a\n2.5 3 b\n".repeat(12);
    try (ParsedDataset table = tables.read("len wid kind\n" + rows + "\n(24 rows affected)\n")) {
      assertThat(table.balance().names()).containsExactly("a", "b");
      assertThat(table.training().items()).isEqualTo(24);
    }
  }

  @Test
  void namesTwoTablesInOneFile() throws IOException {
    String first = "Table 1\nlen,wid,kind\n" + "1.5,2,a\n2.5,3,b\n".repeat(12);
    String second = "Table 2\ncity,pop,area,code\n" + "c,1,2,x\n".repeat(12);
    for (String between : List.of("\n", "")) {
      assertThatThrownBy(() -> tables.read(first + between + second))
          .hasMessageContaining("holds two tables; the second starts on line");
    }
    String beside = "len,wid,kind,,city,pop\n" + "1.5,2,a,,c,7\n2.5,3,b,,d,8\n".repeat(12);
    try (ParsedDataset table = tables.read(beside, "label=kind")) {
      assertThat(table.warnings())
          .contains(
              "Column 4 is empty. If two tables stand side by side, save each in a file of its"
                  + " own.");
    }
  }
}
