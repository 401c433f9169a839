package io.trainyard.data.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** Where recordings of several sensors get their labels from. */
class SensorLabelsTest extends SensorFoldersFixture {
  private static List<String> classes(ParsedDataset dataset) {
    return dataset.balance().names();
  }

  @Test
  void namesOfZipFilesGiveTheClassesAndADamagedOneIsFaulty() throws IOException {
    ParsedDataset dataset = read(zipOfZips(r -> label(r) + r + "-2026-01-31_09-30-00.zip", 0));

    assertThat(classes(dataset)).isEqualTo(CLASSES);
    assertThat(dataset.training().items()).isEqualTo(RECORDINGS - 1);
    assertThat(dataset.firstFaults())
        .extracting(DatasetFault::file)
        .containsExactly("run0-2026-01-31_09-30-00.zip");
    assertThat(dataset.warnings()).contains(ImportNote.CLASSES_FROM_RECORDINGS.sentence());
  }

  @Test
  void copiesInSomeFoldersDoNotMakeTheseFoldersTheClasses() throws IOException {
    Map<String, String> files = all(r -> export(label(r) + "_" + r + "/", r));
    for (String copy : List.of("run_0/%s(1).csv", "walk_1/%s(1).csv")) {
      files.put(copy.formatted("Accelerometer"), sensor(files.size(), 10, 10, 40));
      files.put(copy.formatted("Gyroscope"), sensor(0, 3, 25, 18));
    }

    ParsedDataset dataset = read(zip(files));

    assertThat(classes(dataset)).isEqualTo(CLASSES);
    assertThat(dataset.training().items()).isEqualTo(RECORDINGS + 2);
  }

  @Test
  void oneLongRecordingForEachClassIsCutIntoWindows() throws IOException {
    Map<String, String> files = new TreeMap<>();
    for (int r = 0; r < 2; r++) {
      files.put(label(r) + "/Accelerometer.csv", sensor(10 * r, 10, 10, 400));
      files.put(label(r) + "/Gyroscope.csv", sensor(10 * r, 3, 25, 180));
    }

    ParsedDataset dataset = read(zip(files), "window=20");

    assertThat(classes(dataset)).isEqualTo(CLASSES);
    assertThat(channel(dataset, "Gyroscope x")).containsExactly(line(10, 10, 20), within(0.01));
    assertThatThrownBy(() -> read(zip(files))).hasMessageContaining("--window");
  }

  /** The gyroscope is the slower one, and the last column of acc looks like classes. */
  private static Map<String, String> labelledGyro(
      String name, int rows, String column, IntFunction<Object> labelAtMs) {
    return Map.of(
        name + "_acc.csv",
        "time,x,level\n"
            + lines(rows, t -> 10 * t + "," + value(name.hashCode() % 99, t) + "," + t % 3),
        name + "_gyro.csv",
        "time,x,"
            + column
            + "\n"
            + lines(rows / 2, t -> 20 * t + "," + value(1, t) + "," + labelAtMs.apply(20 * t)));
  }

  @Test
  void aLabelColumnOfAnySensorCountsMoreThanNames() throws IOException {
    for (String column : List.of("label", "activity")) {
      Map<String, String> files =
          all(r -> labelledGyro((r < 10 ? "train/s" : "test/s") + r, 40, column, ms -> label(r)));
      files.putAll(labelledGyro("train/a", 40, "remark", ms -> "none"));

      ParsedDataset dataset = read(zip(files));

      assertThat(classes(dataset)).isEqualTo(CLASSES);
      assertThat(dataset.training().items()).isEqualTo(10);
      assertThat(preparation(dataset).source().labelColumn()).isEqualTo(column);
      assertThat(preparation(dataset).channelNames())
          .containsExactly("acc x", "acc level", "gyro x");
      assertThat(dataset.warnings()).doesNotContain(ImportNote.CLASSES_FROM_RECORDINGS.sentence());
      assertThat(
              predict(preparation(dataset), zip(labelledGyro("run", 40, column, ms -> "walk")))
                  .get(0)
                  .cells())
          .endsWith("walk");
    }
  }

  @Test
  void changingLabelsOfASlowerSensorMeetTheirTimes() throws IOException {
    DatasetFile data = zip(all(r -> labelledGyro("s" + r, 120, "doing", ms -> label(ms / 800))));

    ParsedDataset dataset = read(data, "label=doing", "window=20", "stride=20");

    assertThat(classes(dataset)).isEqualTo(CLASSES);
    // Run lasts for 79 steps, and walk for 41.
    assertThat(dataset.training().items()).isEqualTo((3 + 2) * RECORDINGS);
    assertThatThrownBy(() -> read(data, "label=dong", "as=series"))
        .hasMessage("No sensor has a column called dong.");
  }

  @Test
  void eachRecordingCanHaveANumberOfItsOwn() throws IOException {
    ParsedDataset dataset =
        read(zip(all(r -> labelledGyro("s" + r, 40, "target", ms -> r + 0.25))), "predict=number");

    assertThat(preparation(dataset).numberLabel()).isNotNull();
    assertThat(dataset.training().items()).isEqualTo(RECORDINGS);
  }
}
