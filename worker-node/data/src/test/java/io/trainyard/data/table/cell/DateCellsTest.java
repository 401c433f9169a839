package io.trainyard.data.table.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DateCellsTest {
  private static final List<String> PATTERNS =
      List.of(
          "yyyy-MM-dd HH:mm",
          "dd.MM.yyyy, HH:mm",
          "yyyy. MM. dd. HH:mm",
          "yyyy. M. d. a h:mm",
          "yyyy/M/d(E) HH:mm",
          "yyyy年M月d日 ah:mm",
          "d-MMM-yyyy h:mm a",
          "EEE, d MMM yyyy HH:mm");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2023. 06. 12. | 2023-06-12T00:00",
        "2023. 6. 12. 오후 3:24:00 | 2023-06-12T15:24",
        "2023年6月12日(月) | 2023-06-12T00:00",
        "２０２３年６月１２日（月） | 2023-06-12T00:00",
        "12.06.2023. | 2023-06-12T00:00",
        "12.06.2023 um 5 | ''",
        "12.06.2023 (neu) | ''",
      })
  void readsDatesOfManyCountries(String text, String expected) {
    double seconds = DateCells.parseDate(text, false);

    assertThat(Double.isNaN(seconds) ? "" : time((long) seconds).toString()).isEqualTo(expected);
  }

  @Test
  void readsTheSameTimeInEveryFormat() {
    Random random = new Random(5);
    for (int i = 0; i < 3_000; i++) {
      LocalDateTime time = time(60L * random.nextInt(40_000_000));
      String pattern = PATTERNS.get(random.nextInt(PATTERNS.size()));
      Locale locale =
          pattern.contains("年") || pattern.contains("(")
              ? Locale.JAPAN
              : pattern.contains(". a") ? Locale.KOREA : Locale.US;
      String text = DateTimeFormatter.ofPattern(pattern, locale).format(time);
      String written = random.nextBoolean() ? text : text.replace(' ', '\u202F');

      assertThat(DateCells.parseDate(written, false))
          .as(written)
          .isEqualTo((double) time.toEpochSecond(ZoneOffset.UTC));
    }
  }

  @Test
  void readsMillisecondsInEverySpelling() {
    Random random = new Random(6);
    for (int i = 0; i < 1_000; i++) {
      long millis = random.nextLong(400_000_000_000L, 4_000_000_000_000L);
      String days = String.format(Locale.ROOT, "%.10f", 25_569 + millis / 86_400_000.0);
      String iso = Instant.ofEpochMilli(millis).toString();
      for (String text :
          List.of(iso, days, millis + "", millis + "000", millis + "000000", millis / 1e3 + "")) {
        assertThat(DateCells.parseDate(text, false))
            .as(text)
            .isCloseTo(millis / 1e3, Offset.offset(1e-5));
      }
    }
    assertThat(DateCells.parseDate("46105.520833", false))
        .isEqualTo(DateCells.parseDate("2026-03-24 12:30", false));
  }

  private static LocalDateTime time(long seconds) {
    return LocalDateTime.ofEpochSecond(seconds, 0, ZoneOffset.UTC);
  }
}
