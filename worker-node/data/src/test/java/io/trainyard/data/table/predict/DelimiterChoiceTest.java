package io.trainyard.data.table.predict;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.TableFixture;
import io.trainyard.data.table.file.LayoutDetection;
import io.trainyard.data.table.file.TableLayout;
import io.trainyard.data.table.file.TableText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DelimiterChoiceTest {
  private static final List<String> SENTENCES =
      List.of(
          "The lid was broken when the box arrived here.",
          "The invoice shows the wrong amount for my order.",
          "How can I change the address on my account?",
          "It has been three weeks, and nothing has come.");

  @TempDir Path folder;

  /** In the patterns, / ends a line. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      textBlock =
          """
          text,tags/ > It broke at once.,a|b/I paid twice.,b|c/ > ,
          Export of March//text,tags/ > It broke at once.,a|b/I paid twice.,b|c/ > ,
          Export, March/text,tags/ > It broke at once.,a|b/I paid twice.,b|c/ > ,
          text, tags/ > It broke., a|b/I paid., b|c/It is late., a|c/Why?, b|a/Thanks., c/ > ,
          text;tags/ > It broke at once.;a|b|c/I paid twice.;b|c|d/ > ;
          file,tags/ > x.jpg,a;b;c/y.jpg,b;c;d/ > ,
          name|city/ > Smith, J|Rome/Doe, A|Oslo/ > |
          name, first|city|age/ > Smith, J|Rome|3/Doe, A|Oslo|4/ > |
          Export, March/name|city/ > Smith, J|Rome/Doe, A|Oslo/ > |
          Export,March/name|city|age/ > Smith, J|Rome|3/Doe, A|Oslo|4/ > |
          Export, March/ > Smith, J|Rome|x/Doe, A|Oslo|y/ > |
          '' > Smith, J|Rome|x/Doe, A|Oslo|y/ > |
          Device,Scale/Unit,Gram/weight, net;kind/ > 1,5;a/2,5;b/ > ;
          Station North, July/ > 1,5;a/2,5;b/ > ;
          'size, cm\tkind/' > '1,5\ta/2,5\tb/' > '\t'
          Station North, July/ > 1,5 2 a/2,5 3 b/ > ' '
          x y kind/ > 1,5 2,5 a/2,5 3,5 b/ > ' '
          Iris data/ > 5.1, setosa/4.9, virginica/ > ,
          """)
  void aHeaderThatFitsDecidesButATitleDoesNot(String top, String rows, String delimiter)
      throws IOException {
    String table = (top + rows.repeat(20)).replace('/', '\n');

    assertThat(layout(table, Map.of()).delimiter()).isEqualTo(delimiter);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      textBlock =
          """
          label > %s
          group > %s
          idColumn > %s
          timeColumn > %s
          textColumns > ["%s"]
          columnUses > {"%s":"LEFT_OUT"}
          """)
  void anOptionThatNamesAColumnDecides(String option, String value) throws IOException {
    String table = "a,b|c,d\n" + "p,q|r,s\nt,u|v,w\n".repeat(20);

    assertThat(layout(table, Map.of(option, value.formatted("D"))).delimiter()).isEqualTo(",");
    assertThat(layout(table, Map.of(option, value.formatted("c,d"))).delimiter()).isEqualTo("|");
  }

  @Test
  void aNameInATitleOrANumberDoesNotDecide() throws IOException {
    String rows = "1,2;a\n3,2;b\n".repeat(20);

    assertThat(layout("Export,kind\nx;kind\n" + rows, Map.of("label", "kind")).delimiter())
        .isEqualTo(";");
    assertThat(layout(rows, Map.of("label", "1")).delimiter()).isEqualTo(";");
  }

  @Test
  void sentencesAndTagsAreSplitAsTheirHeader() throws IOException {
    Random random = new Random(61);
    for (int i = 0; i < 150; i++) {
      String delimiter = List.of(",", ";", "\t", "|").get(random.nextInt(4));
      String joiner = delimiter.equals("|") ? ";" : List.of("|", ";", ", ").get(random.nextInt(3));
      String title = List.of("", "", "Mails of March\n\n", "# exported\n").get(random.nextInt(4));
      String table = title + mails(random, delimiter, joiner, 3 + random.nextInt(60));

      assertThat(layout(table, Map.of()).delimiter()).as(table).isEqualTo(delimiter);
      assertThat(layout(table, Map.of("label", "tags")).delimiter()).as(table).isEqualTo(delimiter);
    }
  }

  @Test
  void aModelReadsNewRowsWithAnotherDelimiter() throws IOException {
    TableFixture tables = new TableFixture(folder);
    String rows = mails(new Random(1), ",", "|", 120);
    try (ParsedDataset trained = tables.read(rows, "label=tags", "predict=tags")) {
      assertThat(trained.items()).isEqualTo(120);
      assertThat(trained.balance().names())
          .containsExactlyInAnyOrder("bill", "box", "late", "user");
      TablePreparation model = (TablePreparation) Objects.requireNonNull(trained.preparation());
      String other = "text; tags\n" + "It broke at once.;box|late|user\n".repeat(3);
      try (TableRows read = TableRows.open(tables.file("new.csv", other), folder, model)) {
        assertThat(read.next())
            .contains(Map.of("text", "It broke at once.", "tags", "box|late|user"));
      }
    }
  }

  private static String mails(Random random, String delimiter, String joiner, int rows) {
    StringBuilder table = new StringBuilder("text" + delimiter + "tags\n");
    List<String> tags = new ArrayList<>(List.of("bill", "box", "late", "user"));
    int fewest = 1 + random.nextInt(2);
    int sentences = 3 + random.nextInt(2);
    for (int i = 0; i < rows; i++) {
      Collections.shuffle(tags, random);
      String text = SENTENCES.get(random.nextInt(sentences)) + " Order " + (1000 + i) + ".";
      String joined = String.join(joiner, tags.subList(0, fewest + random.nextInt(2)));
      table.append(quoted(text, delimiter) + delimiter + quoted(joined, delimiter) + "\n");
    }
    return table.toString();
  }

  private static String quoted(String cell, String delimiter) {
    return cell.contains(delimiter) ? '"' + cell + '"' : cell;
  }

  private TableLayout layout(String table, Map<String, String> fields) throws IOException {
    UploadOptions options = UploadOptions.of(fields);
    try (TableText text = TableText.open(new TableFixture(folder).file("t.csv", table), folder)) {
      return LayoutDetection.detect(text, null, options.header(), ProfiledTable.namesIn(options));
    }
  }
}
