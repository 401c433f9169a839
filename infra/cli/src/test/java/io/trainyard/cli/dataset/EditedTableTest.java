package io.trainyard.cli.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.cli.command.UsageException;
import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.codec.TextEncoding;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EditedTableTest {

  @TempDir Path folder;

  @Test
  void randomCellsSurviveEveryDelimiterAndEncoding() throws IOException {
    Random random = new Random(52);
    List<String> charsets =
        List.of("UTF-8", "UTF-16", "UTF-16LE", "UTF-16BE", "x-UTF-16LE-BOM", "windows-1252");
    for (int round = 0; round < 300; round++) {
      String delimiter = List.of(",", ";", "\t").get(random.nextInt(3));
      String letters = "ab1ä€ ,;|\"=@-\\";
      String label =
          random
              .ints(8, 0, letters.length())
              .mapToObj(i -> letters.substring(i, i + 1))
              .collect(Collectors.joining())
              .strip();
      String text =
          (random.nextBoolean() ? "sep=#\r\n" : "")
              + "File#Label #label\r\n#\r\n5\" disk.jpg#\""
              + Csv.asText(label).replace("\"", "\"\"")
              + "\"#other\r\n";
      Charset charset = Charset.forName(charsets.get(random.nextInt(charsets.size())));
      // UTF-16 without a byte order mark is not detected, nor are random letters of a code page.
      TextEncoding named =
          charset.name().matches("UTF-16[LB]E|windows-1252") ? new TextEncoding(charset) : null;

      assertThat(read(text.replace("#", delimiter).getBytes(charset), named).rows())
          .as("%s in %s", text, charset)
          .extracting(row -> row.text("file") + "=" + row.text("label"))
          .containsExactly("5\" disk.jpg=" + label);
    }
  }

  @Test
  void detectsTheCodePageOfExcel() throws IOException {
    byte[] table = "file;label\r\n1.jpg;Käse\r\n".getBytes(Charset.forName("windows-1252"));

    EditedTable read = read(table, null);

    assertThat(read.rows().get(0).text("label")).isEqualTo("Käse");
    assertThat(read.encoding()).isEqualTo(TextEncoding.WINDOWS_1252);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      value = {
        "line,class/2,cat > must be a CSV file with a header",
        "line,label/2,cat/3,big, red > has more cells than the header",
        "line,label/2,\"cat/3,dog > is not closed",
        "line,label/2,\"big\" cat > has text behind a closing quotation mark",
        "line,label/2.5,cat > needs a whole number as line"
      })
  void faultsAreNamed(String text, String sentence) {
    assertThatThrownBy(() ->
            read(text.replace('/', '\n').getBytes(StandardCharsets.UTF_8), null).rows().stream()
                .map(row -> row.whole("line") + row.text("label"))
                .forEach(row -> assertThat(row).isNotEmpty()))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(sentence);
  }

  private EditedTable read(byte[] content, @Nullable TextEncoding named) throws IOException {
    return EditedTable.read(Files.write(folder.resolve("table.csv"), content), named);
  }
}
