package io.trainyard.data.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which files are the sensors of one recording, and how they meet in time. */
class SensorFoldersTest extends SensorFoldersFixture {
  @Test
  void joinsSensorsOfDifferentRatesAndSaysOnceWhatIsLeftOut() throws IOException {
    ParsedDataset dataset = read(zip(exports()));

    assertThat(dataset.training().items()).isEqualTo(RECORDINGS);
    assertThat(dataset.faultCount()).isZero();
    assertThat(preparation(dataset).channelNames())
        .containsExactly(
            "Accelerometer z",
            "Accelerometer y",
            "Accelerometer x",
            "Gyroscope z",
            "Gyroscope y",
            "Gyroscope x");
    assertThat(channel(dataset, "Gyroscope x")).containsExactly(line(10, 10, 40), within(0.01));
    assertThat(dataset.warnings())
        .containsExactly(
            ImportNote.SENSORS_JOINED.sentence("Accelerometer, Gyroscope"),
            ImportNote.SENSOR_FILES_UNUSED.sentence(
                "Annotation.csv, Magnetometer.csv, Metadata.csv"));
  }

  @Test
  void sensorsMeetAtTheSameTimeWhateverTheirRatesAndOrder() throws IOException {
    Random random = new Random(7);
    for (int trial = 0; trial < 5; trial++) {
      int every = 12 + random.nextInt(25);
      List<String> rows = new ArrayList<>();
      for (int ms = random.nextInt(10); ms < 400 + 2 * every; ms += every + random.nextInt(3)) {
        rows.add(row(0, ms));
      }
      rows.add(rows.get(random.nextInt(rows.size())));
      Collections.shuffle(rows, random);
      Map<String, String> files = exports();
      files.put(
          "run/rec10/Gyroscope.csv", "time,seconds_elapsed,z,y,x\n" + String.join("\n", rows));

      assertThat(channel(read(zip(files)), "Gyroscope x"))
          .as("every %d ms", every)
          .containsExactly(line(10, 10, 40), within(0.01));
    }
  }

  @Test
  void aSlowSensorKeepsItsValueAndThePlaceIsNoChannel() throws IOException {
    String location =
        "time,speed,latitude,provider\n1699999990000000000,2.5,52.1,gps\n1700000000205000000,4.5,52.2,gps\n";
    Map<String, String> files = exports();
    files.putAll(all(r -> Map.of(inClass(r) + "Location.csv", location)));

    ParsedDataset dataset = read(zip(files));

    assertThat(channel(dataset, "Location speed"))
        .containsExactly(
            IntStream.range(0, 40).mapToDouble(t -> t < 20 ? 2.5 : 4.5).toArray(), within(0.01));
    assertThat(dataset.warnings())
        .contains(ImportNote.COLUMNS_NO_CHANNELS.sentence("Location latitude, Location provider"));
  }

  @Test
  void aSensorThatRepeatsEachRowKeepsTheClockOfTheOthers() throws IOException {
    Map<String, String> files = exports();
    files.put(
        "run/rec10/Gyroscope.csv",
        "time,seconds_elapsed,z,y,x\n" + lines(36, row -> row(0, 3 + row / 2 * 25)));

    assertThat(read(zip(files)).faultCount()).isZero();
  }

  @Test
  void aClockOfWholeSecondsMakesNoStairs() throws IOException {
    IntFunction<String> table = r -> "time,x\n" + lines(40, t -> t / 10 + "," + value(r, t));
    Map<String, String> files =
        all(r ->
            Map.of(
                inClass(r) + "acc.csv", table.apply(r), inClass(r) + "gyro.csv", table.apply(r)));

    assertThat(channel(read(zip(files)), "gyro x")).containsExactly(line(0, 1, 40), within(0.01));
  }

  @Test
  void readsPhyphoxOfBothSystemsWithDecimalCommas() throws IOException {
    ParsedDataset dataset = read(zip(all(SensorFoldersTest::phyphox)));

    assertThat(preparation(dataset).channelNames())
        .containsExactly("Gyroscope x", "Linear Accelerometer x");
    assertThat(dataset.training().items()).isEqualTo(RECORDINGS);
    assertThat(channel(dataset, "Gyroscope x")).containsExactly(line(0, 10, 30), within(0.01));
  }

  private static Map<String, String> phyphox(int r) {
    boolean android = r % 3 == 0;
    String format = android ? "%.9E;%.9E" : "%.9E,%.9E";
    Locale locale = android ? Locale.GERMANY : Locale.ROOT;
    String rows = lines(30, t -> String.format(locale, format, t / 100.0, value(r, 10 * t)));
    String time = android ? "\"Time (s)\";" : "\"Time (s)\",";
    String at = inClass(r);
    return Map.of(
        at + "Gyroscope.csv",
        time + (android ? "\"Gyroscope x (rad/s)\"\n" : "\"X (rad/s)\"\n") + rows,
        at + (android ? "Linear Acceleration.csv" : "Linear Accelerometer.csv"),
        time + (android ? "\"Linear Acceleration x (m/s^2)\"\n" : "\"X (m/s^2)\"\n") + rows,
        at + "meta/device.csv",
        "\"property\",\"value\"\n\"version\",\"1.1\"\n",
        at + "meta/time.csv",
        "\"event\",\"experiment time\",\"system time\"\n\"START\",0,1.6E9\n\"PAUSE\",1,1.7E9\n");
  }

  @Test
  void aRecordingThatAloneLacksASensorIsFaulty() throws IOException {
    Map<String, String> files = exports();
    files.remove("run/rec12/Gyroscope.csv");

    assertThat(read(zip(files)).firstFaults())
        .containsExactly(
            DatasetFault.ofFile("run/rec12", ImportNote.FAULT_CHANNEL.sentence("Gyroscope z")));
  }

  @Test
  void sensorsWithDifferentClocksAreNotJoined() throws IOException {
    Map<String, String> files = exports();
    files.put("run/rec12/Gyroscope.csv", sensor(2, 5000, 25, 18));

    assertThat(read(zip(files)).firstFaults())
        .containsExactly(
            DatasetFault.ofFile("run/rec12", ImportNote.FAULT_SENSOR_TIMES.sentence("Gyroscope")));
  }

  @Test
  void leavesOutSensorsAndChannelsByName() throws IOException {
    DatasetFile data = zip(exports());

    assertThat(
            preparation(read(data, "columnUses={\"Gyroscope y\":\"LEFT_OUT\",\"z\":\"LEFT_OUT\"}"))
                .channelNames())
        .containsExactly("Accelerometer y", "Accelerometer x", "Gyroscope x");
    assertThat(
            preparation(read(data, "columnUses={\"gyroscope\":\"LEFT_OUT\"}")).source().sensors())
        .containsExactly("Accelerometer");
    assertThatThrownBy(() -> read(data, "columnUses={\"Gyro\":\"LEFT_OUT\"}"))
        .hasMessage("No sensor or channel is called Gyro.");
  }

  @Test
  void filesWithTheSensorInTheirNamesAreJoinedByTheRest() throws IOException {
    Map<String, String> files =
        all(r ->
            Map.of(
                label(r) + "/light" + r + "_Accelerometer_100.0Hz.csv", sensor(r, 10, 10, 40),
                label(r) + "/light" + r + "_Gyroscope_40.0Hz.csv", sensor(r, 3, 25, 18)));

    ParsedDataset dataset = read(zip(files));

    assertThat(dataset.training().items()).isEqualTo(RECORDINGS);
    assertThat(channel(dataset, "Gyroscope x")).containsExactly(line(10, 10, 40), within(0.01));
  }

  @Test
  void aDamagedTableIsAFaultButNotesAreNone() throws IOException {
    Map<String, String> files = exports();
    files.put("run/rec10/notes.txt", "Dear all,\nit rained\nso we ran, slowly, home\nBye\n");
    files.put("run/rec12/Gyroscope.csv", "%PDF-1.7\n\0\1\2");

    assertThat(read(zip(files)).firstFaults())
        .extracting(DatasetFault::file)
        .containsExactly("run/rec12/Gyroscope.csv");
  }

  @Test
  void numberedFilesStayRecordingsOfTheirOwn() throws IOException {
    for (String name : List.of("trial", "Accelerometer", "acc_")) {
      ParsedDataset dataset = read(twoInEachFolder(name + "1.csv", name + "2.csv"));

      assertThat(dataset.training().items()).isEqualTo(2 * RECORDINGS);
      assertThat(dataset.warnings()).isEmpty();
    }
  }

  @Test
  void otherNamesAreJoinedOnlyOnRequest() throws IOException {
    DatasetFile data = twoInEachFolder("left.csv", "right.csv");

    ParsedDataset joined = read(data, "joinFiles=true");

    assertThat(read(data).warnings())
        .containsExactly(
            ImportNote.FILES_APART.sentence("run/rec10/left.csv", "run/rec10/right.csv"));
    assertThat(preparation(joined).channelNames()).contains("left x", "right x");
    assertThat(predict(preparation(joined), data)).hasSize(RECORDINGS);
  }

  @Test
  void tablesOfSeveralRecordingsAreNotJoined() throws IOException {
    String table = longTable(RECORDINGS, 20);

    ParsedDataset dataset = read(zip(Map.of("acc.csv", table, "gyro.csv", table)), "as=series");

    assertThat(preparation(dataset).channelNames()).containsExactly("x", "y");
  }
}
