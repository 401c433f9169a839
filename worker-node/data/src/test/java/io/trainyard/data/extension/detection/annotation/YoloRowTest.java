package io.trainyard.data.extension.detection.annotation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YoloRowTest {
  @Test
  void readsTheSameNumbersWithEachSeparatorAndDecimalMark() {
    Random random = new Random(2);
    List<String> separators = List.of(",", " ", "\t", ", ", ";", "; ", "\u00A0");
    for (int i = 0; i < 2_000; i++) {
      double[] numbers =
          random.ints(4 + random.nextInt(6), 1, 1001).mapToDouble(n -> n / 1e3).toArray();
      String separator = separators.get(random.nextInt(separators.size()));
      char mark = separator.equals(",") || random.nextBoolean() ? '.' : ',';
      String text =
          Arrays.stream(numbers)
              .mapToObj(n -> Double.toString(n).replace('.', mark))
              .collect(Collectors.joining(separator, i % 80 + separator, ""));

      YoloRow row = new YoloRow(1, text);

      assertThat(row.classNumber()).as(text).isEqualTo(i % 80);
      assertThat(row.rest).as(text).containsExactly(numbers);
    }
  }

  @Test
  void aClassNumberWithTwoNamesIsRefused() {
    assertThatThrownBy(() -> YoloNames.ofYaml("names:\n  0: jar\n  1: tin\n  0: lid\n"))
        .hasMessageContaining("\"names\" (1, such as 0)");
  }

  @ParameterizedTest
  @CsvSource({"0.875, false", "87.5, false", "3, false", "1.57, true", "-0.3, true", "170.5, true"})
  void aFifthNumberIsRefusedOnlyIfItMustBeAnAngle(String fifth, boolean refused) {
    assertThat(new YoloRow(1, "0 0.5 0.5 0.2 0.2 " + fifth).fault().isPresent()).isEqualTo(refused);
  }
}
