package io.trainyard.data.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.file.WrittenTables;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class LogFormatsIT extends RecordingFixture {
  @Test
  void aLogOf50HertzGivesTheSameRecordingsInEachFormat() throws Exception {
    List<Path> files = WrittenTables.write("logs", folder);
    ParsedDataset csv = read(DatasetFile.of(folder.resolve("logs/log.csv"), "log.csv"));

    assertThat(files).hasSize(9);
    assertThat(csv.warnings()).contains("Rows were out of order and were sorted by their time.");
    for (Path file : files) {
      ParsedDataset other = read(DatasetFile.of(file, String.valueOf(file.getFileName())));
      assertThat(other.warnings()).as("%s", file).isEqualTo(csv.warnings());
      assertThat(other.items()).as("%s", file).isEqualTo(csv.items());
      for (int i = 0; i < csv.training().items(); i++) {
        assertThat(item(other, i)).as("%s", file).isEqualTo(item(csv, i));
      }
    }
  }
}
