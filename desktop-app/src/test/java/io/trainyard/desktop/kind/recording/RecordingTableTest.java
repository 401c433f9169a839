package io.trainyard.desktop.kind.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.RecordingSample;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SeriesSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordingTableTest {
  private static final SeriesPreparation MODEL =
      new SeriesPreparation(
          List.of(new Feature("x", 0, 1), new Feature("y", 0, 1)),
          9,
          SeriesSource.of(SeriesSource.Form.FILES),
          null);

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "t,y,x\n0,7,0.5\n1,NaN,\n2,9,2\n",
        "\uFEFF\"x\";\"y\"\r\n0,5;7\r\n2;9\r\n",
        "0.5\t7\n2e0\t9"
      })
  void findsTheChannels(String table) throws IOException {
    List<List<Float>> values = read(table).orElseThrow().values();

    assertThat(values.get(0)).startsWith(0.5f).endsWith(2f);
    assertThat(values.get(1)).startsWith(7f).endsWith(9f);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "x,z\n1,2\n3,4\n", "1,2,3\n4,5,6\n", "x,y\n1,2\n", "@data\n1,2:3,4:walk"})
  void drawsNothingThatItWouldHaveToGuess(String table) throws IOException {
    assertThat(read(table)).isEmpty();
  }

  private Optional<RecordingSample> read(String table) throws IOException {
    return RecordingTable.read(Files.writeString(folder.resolve("one.csv"), table), MODEL);
  }
}
