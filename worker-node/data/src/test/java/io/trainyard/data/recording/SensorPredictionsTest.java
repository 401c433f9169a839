package io.trainyard.data.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.data.recording.NewRecordings.Found;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** New recordings for a model of several sensors. */
class SensorPredictionsTest extends SensorFoldersFixture {
  @Test
  void aSensorThatManyLackIsLeftOutAndTheFileOfTheOtherGetsAnAnswer() throws IOException {
    Map<String, String> files = exports();
    files.keySet().removeIf(name -> name.matches("run/.*/Gyroscope.csv"));

    ParsedDataset dataset = read(zip(files));

    assertThat(dataset.faultCount()).isZero();
    assertThat(dataset.warnings()).contains(ImportNote.SENSORS_RARE.sentence("Gyroscope"));
    for (DatasetFile file : List.of(file("a.csv", sensor(0, 10, 10, 40)), zip(export("", 0)))) {
      assertThat(predict(preparation(dataset), file).get(0).item().get())
          .isEqualTo(item(dataset, 0));
    }
  }

  @Test
  void aModelOfSingleFilesStillAnswersEachFile() throws IOException {
    DatasetFile data = twoInEachFolder("Accelerometer.csv", "Gyroscope.csv");

    SeriesPreparation model = preparation(read(data, "joinFiles=false"));

    assertThat(model.channelNames()).containsExactly("z", "y", "x");
    assertThat(predict(model, data)).hasSize(2 * RECORDINGS);
  }

  @Test
  void predictsAnExportAsOneRecordingAndAFolderOfThemAsSeveral() throws IOException {
    ParsedDataset dataset = read(zip(exports()));
    SeriesPreparation model = preparation(dataset);
    Map<String, String> withFasterSensor = new TreeMap<>(export("", 0));
    withFasterSensor.put("Gravity.csv", sensor(0, 0, 3, 150));

    List<Found> one = predict(model, zip(withFasterSensor));
    List<Found> folders = predict(model, zip(all(r -> export("new" + r + "/", r))));
    List<Found> zips = predict(model, zipOfZips(r -> label(r) + "/" + r + ".zip", -1));

    assertThat(one).extracting(Found::name).containsExactly("data.zip");
    assertThat(folders).hasSize(RECORDINGS).allMatch(found -> found.cells().get(3).isEmpty());
    assertThat(zips).hasSize(RECORDINGS);
    assertThat(zips.get(0).cells()).startsWith("run/0.zip").endsWith("run");
    for (List<Found> found : List.of(one, folders, zips)) {
      assertThat(found.get(0).item().get()).isEqualTo(item(dataset, 0));
    }
  }

  @Test
  void aSingleFileIsToldWhichSensorsTheModelNeeds() throws IOException {
    NewRecordings recordings = new NewRecordings(preparation(read(zip(exports()))));

    recordings.read(file("Gyroscope.csv", sensor(0, 3, 25, 18)), CLASSES, folder, found -> {});

    assertThat(recordings.notes())
        .contains(ImportNote.SENSORS_NEEDED.sentence("Accelerometer and Gyroscope"));
  }
}
