package io.trainyard.data.extension.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class AccountingDashesTest extends ReadingFixture {
  /** Every third day has a sale. */
  private static String sales(int from, int to) {
    return lines(
        "date,sales",
        to - from,
        i ->
            MONDAY.plusDays(from + i) + ((from + i) % 3 == 0 ? ", $" + (50 + i) + " " : ", $-   "));
  }

  @Test
  void aDayWithADashHasSoldNothing() throws IOException {
    ParsedDataset dataset = read(sales(0, 90), "horizon=3");

    assertThat(first(model(dataset)).values()).hasSize(90).startsWith(50, 0, 0, 53);
    assertThat(dataset.warnings())
        .contains(ImportNote.DASHES_AS_ZERO.sentence("sales", "$-", 60, "sales"));
  }

  @Test
  void soHasOneInNewerRowsThatHaveNothingButDashes() throws IOException {
    NewerHistory newer = newer(model(sales(0, 91), "horizon=3"), sales(91, 93));

    assertThat(newer.series().get(0).values()).hasSize(93).endsWith(140, 0, 0);
    assertThat(newer.notes()).contains(ImportNote.CELL_DASH_AS_ZERO.sentence("sales", "$-"));
  }

  @Test
  void theUserCanSayThatItIsUnknown() throws IOException {
    ParsedDataset dataset = read(sales(0, 90), "horizon=3", "gaps={\"sales\":\"unknown\"}");

    assertThat(first(model(dataset)).values()).contains(50, 53).doesNotContain(0);
  }
}
