package io.trainyard.data.table.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NumberCellsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1234.5 | 1234.5 | NaN",
        "1234,5 | NaN | 1234.5",
        "1.234 | 1.234 | 1234",
        "1,234 | 1234 | 1.234",
        "0.234 | 0.234 | NaN",
        "1.234.567,8 | NaN | 1234567.8",
        "12,34,567.8 | 1234567.8 | NaN",
        "1,23 | NaN | 1.23",
        ".5 | 0.5 | NaN",
        "5. | 5 | NaN",
        "+5 | 5 | 5",
        "5- | -5 | -5",
        "49,- | NaN | 49",
        "49.- CHF | 49 | NaN",
        "−5 € | -5 | -5",
        "-$1,234.50 | -1234.5 | NaN",
        "CHF 1'234.50 | 1234.5 | NaN",
        "CHF 49.- | 49 | NaN",
        "EUR 49- | -49 | -49",
        "$(658.14) | -658.14 | NaN",
        "(658.14) € | -658.14 | NaN",
        "(49.-) | -49 | NaN",
        "955,695円 | 955695 | 955.695",
        "１２．５ | 12.5 | NaN",
        "1.5e-3 | 0.0015 | NaN",
        "1e400 | NaN | NaN",
        "0x10 | NaN | NaN",
        "1d | NaN | NaN",
        "g12 | NaN | NaN",
        "A12 | NaN | NaN",
        "1-2 | NaN | NaN",
        "1.2.3 | NaN | NaN",
        "12 34 | NaN | NaN",
        "small | NaN | NaN",
        "'' | NaN | NaN",
      })
  void parsesNumbersAsPeopleWriteThem(String text, double withPoint, double withComma) {
    assertThat(new double[] {NumberCells.parse(text, false), NumberCells.parse(text, true)})
        .containsExactly(withPoint, withComma);
  }

  /** A sign, a currency and a blank can each stand in several places. */
  @Test
  void readsTheSameNumberHoweverItIsDecorated() {
    Random random = new Random(11);
    for (int i = 0; i < 5_000; i++) {
      double value = (1 + random.nextInt(99_999_999)) / 100.0;
      String blank = one(random, "", " ", "\u00A0", "\u202F");
      String money = one(random, "$", "€", "CHF", "%");
      String digits =
          String.format(Locale.US, "%,.2f", value)
              .replace(",", one(random, ",", "'", "\u00A0", "\u202F"));
      boolean first = !money.equals("%") && random.nextBoolean();
      String plain = first ? money + blank + digits : digits + blank + money;
      String inner =
          first ? money + blank + "(" + digits + ")" : "(" + digits + ")" + blank + money;
      String negative =
          one(random, "-" + plain, "−" + plain, "(" + plain + ")", inner, plain + "-");

      assertThat(NumberCells.parse(plain, false)).as(plain).isEqualTo(value);
      assertThat(NumberCells.parse(negative, false)).as(negative).isEqualTo(-value);
      assertThat(NumberCells.unit(negative)).as(negative).isEqualTo(money);
    }
  }

  private static String one(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  @Test
  void readsEveryDoubleExactly() {
    Random random = new Random(7);
    for (int i = 0; i < 5_000; i++) {
      double value = (random.nextDouble() - 0.5) * Math.pow(10, random.nextInt(24) - 8);
      double rounded = Math.round(value * 1000) / 1000.0;
      for (double number : new double[] {value, rounded, Math.rint(value)}) {
        String text = ValueText.of(number, null);
        assertThat(NumberCells.parse(text, false)).as(text).isEqualTo(Double.parseDouble(text));
      }
    }
  }
}
