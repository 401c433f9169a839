package io.trainyard.cli.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFormatsTest {
  @ParameterizedTest
  @CsvSource({
    "0, 0 B",
    "999, 999 B",
    "1000, 1.0 kB",
    "54900000, 54.9 MB",
    "999600, 1.0 MB",
    "123456789, 123 MB",
    "2900000000, 2.9 GB"
  })
  void formatsBytesWithDecimalUnits(long bytes, String text) {
    assertThat(QuantityFormat.bytes(bytes)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({"0.04, 0.0 s", "59.94, 59.9 s", "59.96, 1 min 00 s", "3600, 1 h 00 min"})
  void formatsSecondsInTheLargestSuitableUnit(double seconds, String text) {
    assertThat(QuantityFormat.seconds(seconds)).isEqualTo(text);
  }

  @Test
  void usesTheSingularOnlyForOne() {
    assertThat(QuantityFormat.count(0, "epoch")).isEqualTo("0 epochs");
    assertThat(QuantityFormat.count(1, "epoch")).isEqualTo("1 epoch");
    assertThat(QuantityFormat.count(1001, "epoch")).isEqualTo("1,001 epochs");
  }

  @Test
  void formatsRemainingTimeLikeAClock() {
    assertThat(QuantityFormat.clock(Duration.ofSeconds(12))).isEqualTo("0:12");
    assertThat(QuantityFormat.clock(Duration.ofSeconds(3723))).isEqualTo("1:02:03");
  }

  @Test
  void formatsPointsInTimeAndTheirAge() {
    Instant now = Instant.parse("2026-11-23T21:00:00Z");
    TimeFormat timeFormat = new TimeFormat(Clock.fixed(now, ZoneOffset.UTC));

    assertThat(timeFormat.full(now.minusSeconds(180))).isEqualTo("2026-11-23 20:57:00 (3 min ago)");
    assertThat(timeFormat.ago(now.minusSeconds(49 * 3600))).isEqualTo("2 days ago");
    assertThat(timeFormat.ago(now.plusSeconds(5))).isEqualTo("just now");
  }

  @Test
  void alignsColumnsAndReplacesControlCharacters() {
    Table table = new Table("NAME", ">ITEMS").row("größe", "7").row("a\u001b[2J\n", "1,234");

    assertThat(table.lines(Style.PLAIN))
        .containsExactly("NAME    ITEMS", "größe       7", "a?[2J?  1,234");
  }

  @Test
  void shortensTheLongestTextsToFitTheTerminal() {
    Table table =
        new Table("RUN", "~NAME", ">SIZE", "STATE")
            .row("0123456789abcdef", "a name of 21 letters.", "123456789012", "RUNNING");

    assertThat(table.fitted(60, "…").lines(Style.PLAIN).get(1))
        .isEqualTo("0123456789abcdef  a name of 21 lette…  123456789012  RUNNING")
        .hasSizeLessThan(61);
    assertThat(table.fitted(80, "…").lines(Style.PLAIN)).isEqualTo(table.lines(Style.PLAIN));
    assertThat(table.fitted(1, "...").lines(Style.PLAIN).get(1)).contains("  a nam...  ");
  }

  @Test
  void addsColoursOnlyIfEnabled() {
    assertThat(Style.PLAIN.bold("x")).isEqualTo("x");
    assertThat(new Style(true).bold("x")).isEqualTo("\u001b[1mx\u001b[0m");
  }

  /** A table of 50,000 columns has a line for each. */
  @Test
  void aTableWithManyRowsIsFormatted() {
    Table table = new Table("~COLUMN", "USE", "~VALUES");
    IntStream.range(0, 300_000).forEach(i -> table.row("column " + i, "number", "0.5 to " + i));

    // Work that grows with the square of the rows would take hours.
    List<String> lines =
        assertTimeoutPreemptively(
            Duration.ofMinutes(3), () -> table.fitted(80, "...").lines(new Style(false)));

    assertThat(lines).hasSize(300_001);
    assertThat(lines.get(300_000)).isEqualTo("column 299999  number  0.5 to 299999");
  }
}
