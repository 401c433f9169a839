package io.trainyard.data.table.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeaderDetectionTest {
  @ParameterizedTest
  @CsvSource({
    "2021 2022 2023 region, 3.2 3.5 3.3 north, true",
    "2020 2015 2010 region, 3.2 3.5 3.3 north, true",
    "2023 2024 region, 310 4200 north, true",
    "2023 2024 north, 310 4200 north, false",
    "1990 2024 Anna, 1985 2011 Ben, false",
    "2023 2024 1, 310 4200 0, false",
  })
  void yearsAboveOtherNumbersAreNames(String first, String other, boolean header) {
    List<List<String>> others = Collections.nCopies(5, List.of(other.split(" ")));

    assertThat(HeaderDetection.isHeader(List.of(first.split(" ")), others)).isEqualTo(header);
  }
}
