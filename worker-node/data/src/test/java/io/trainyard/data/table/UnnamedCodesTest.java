package io.trainyard.data.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.DataKinds;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnnamedCodesTest {
  @TempDir Path folder;

  /** How the column "where" is used if the label depends on its number in this way. */
  private ColumnUse use(IntToDoubleFunction effect, Map<String, String> options)
      throws IOException {
    Random random = new Random(1);
    String rows =
        random
            .ints(800, 0, 80)
            .mapToObj(code ->
                (1000 + code)
                    + ","
                    + random.nextInt(50)
                    + ","
                    + (effect.applyAsDouble(code) + random.nextGaussian())
                    + "\n")
            .collect(Collectors.joining());
    DatasetFile file =
        DatasetFile.of(Files.writeString(folder.resolve("a.csv"), "where,age,y\n" + rows), "a.csv");
    ParsedDataset dataset =
        DataKinds.read(
            new Upload(
                Upload.SentAs.TABLE,
                file,
                Optional.empty(),
                UploadOptions.of(options),
                folder,
                TableFixture.limits()));
    assertThat(dataset.tableColumns().get(1).use()).isEqualTo(ColumnUse.NUMBER);
    return dataset.tableColumns().get(0).use();
  }

  @Test
  void numbersWhoseOrderTellsNothingAreCodesUnlessTheUserSaysOtherwise() throws IOException {
    double[] effects = new Random(2).doubles(80, 0, 12).toArray();

    assertThat(use(code -> effects[code], Map.of("label", "y"))).isEqualTo(ColumnUse.CATEGORY);
    assertThat(
            use(
                code -> effects[code],
                Map.of("label", "y", "columnUses", "{\"where\":\"NUMBER\"}")))
        .isEqualTo(ColumnUse.NUMBER);
  }

  @Test
  void steepWavyAndIdleQuantitiesStayNumbers() throws IOException {
    for (IntToDoubleFunction effect :
        List.<IntToDoubleFunction>of(
            code -> 10 * code, code -> 20 * Math.sin(code / 3.0), code -> 0)) {
      assertThat(use(effect, Map.of("label", "y"))).isEqualTo(ColumnUse.NUMBER);
    }
  }
}
