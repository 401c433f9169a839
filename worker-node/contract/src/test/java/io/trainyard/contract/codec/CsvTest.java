package io.trainyard.contract.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CsvTest {
  private static final String CHARACTERS = "ab ,;\"\n\t'Ö€.1";

  @Test
  void cellsAreQuotedOnlyIfNecessary() {
    assertThat(Csv.line(List.of("a b", "1,5", "say \"hi\"", " x", "", "two\nlines")))
        .isEqualTo("a b,\"1,5\",\"say \"\"hi\"\"\",\" x\",,\"two\nlines\"\r\n");
  }

  @Test
  void anyLinesAreReadAsTheyWereWritten() {
    Random random = new Random(5);
    List<List<String>> lines = new ArrayList<>();
    StringBuilder file = new StringBuilder();
    for (int i = 0; i < 2000; i++) {
      List<String> cells = new ArrayList<>(List.of("row " + i));
      random.ints(random.nextInt(5), 0, 8).forEach(length -> cells.add(text(random, length)));
      lines.add(cells);
      file.append(Csv.line(cells));
    }

    assertThat(Csv.rows(new StringReader(file.toString()), ','))
        .toIterable()
        .containsExactlyElementsOf(lines);
  }

  @Test
  void readsTheAnswersForTheWidestTable() {
    List<String> cells = Collections.nCopies(50_010, "1");

    assertThat(Csv.rows(new StringReader(Csv.line(cells)), ',').next()).isEqualTo(cells);
  }

  @Test
  void formulasBecomeTexts() {
    for (String cell : List.of("=1+1", "+49 30 1234", "@anna", "-2+3", "-A1", "\t=1", "-1\n+2")) {
      assertThat(Csv.asText(cell)).isEqualTo("'" + cell);
      assertThat(Csv.withoutApostrophe("'" + cell)).isEqualTo(cell);
    }
    assertThat(Csv.lineWithoutFormulas(List.of("=a,b", "-1"))).isEqualTo("\"'=a,b\",-1\r\n");
  }

  @Test
  void numbersAndOtherTextsStayAsTheyAre() {
    for (String cell : List.of("", "-", "-5", "+1", "-1,5", "-1e-3", "-5 %", "-$5", "a=b", "'s")) {
      assertThat(Csv.asText(cell)).isEqualTo(cell);
      assertThat(Csv.withoutApostrophe(cell)).isEqualTo(cell);
    }
  }

  private static String text(Random random, int length) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < length; i++) {
      text.append(CHARACTERS.charAt(random.nextInt(CHARACTERS.length())));
    }
    return text.toString();
  }
}
