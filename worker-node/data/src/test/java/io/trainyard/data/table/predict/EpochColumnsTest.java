package io.trainyard.data.table.predict;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.TableFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EpochColumnsTest {
  private static final long NEW_YEAR = 1_704_067_200;

  @TempDir Path folder;

  private ParsedDataset read(String name, long first, String suffix, String... options)
      throws IOException {
    String rows =
        IntStream.range(0, 40)
            .mapToObj(i -> (first + i * 7 % 40 * 100_000L) + suffix + "," + "ab".charAt(i % 2))
            .collect(Collectors.joining("\n"));
    return new TableFixture(folder).read(name + ",kind\n" + rows, options);
  }

  @ParameterizedTest
  @CsvSource({
    "date,''",
    "date,000",
    "createdAt,000000",
    "time_ns,000000000",
    "timestamp,000.0",
    "ts,E3"
  })
  void aNameAndValuesOfTimesMakeADateThatPredictionsTakeInAnySpelling(String name, String suffix)
      throws IOException {
    try (ParsedDataset table = read(name, NEW_YEAR, suffix, "label=kind")) {
      PredictionRowPreparer preparer =
          new PredictionRowPreparer((TablePreparation) Objects.requireNonNull(table.preparation()));

      assertThat(TableFixture.column(table, name).use()).isEqualTo(ColumnUse.DATE);
      assertThat(TableFixture.column(table, name).lowest()).isEqualTo("2024-01-01");
      for (Object cell :
          List.of("2024-01-01", "1704067200000", NEW_YEAR, 1e3 * NEW_YEAR, 1e9 * NEW_YEAR)) {
        assertThat(preparer.encode(Map.of(name, cell)).numbers())
            .as("%s", cell)
            .isEqualTo(TableFixture.item(table, 0));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "revenue,1704067200,''",
    "date_id,1704067200,000",
    "sales_to_date,1704067200,''",
    "response_time,1704067200,''",
    "time_ns,1704067200,''",
    "date,1704067200, €",
    "time,100000000,''",
    "date,202401011200,''",
  })
  void idsAmountsAndDurationsAreNoDates(String name, long first, String suffix) throws IOException {
    String rows =
        IntStream.range(0, 40)
            .mapToObj(i -> (first + i % 9 * 1000L) + suffix + "," + "ab".charAt(i % 2))
            .collect(Collectors.joining("\n"));
    try (ParsedDataset table =
        new TableFixture(folder).read(name + ",kind\n" + rows, "label=kind")) {
      assertThat(TableFixture.column(table, name).use()).isEqualTo(ColumnUse.NUMBER);
    }
  }

  @Test
  void suchAColumnCanStillBeTheLabel() throws IOException {
    try (ParsedDataset table = read("date", NEW_YEAR, "", "label=date")) {
      assertThat(NumberLabel.of(table.preparation())).isNotNull();
    }
  }
}
