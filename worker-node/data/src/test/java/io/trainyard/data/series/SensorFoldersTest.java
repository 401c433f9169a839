package io.trainyard.data.series;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.data.series.NewRecordings.Found;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

/** Recordings with a table for each sensor. Each x is a line over time, so it shows a shift. */
class SensorFoldersTest extends SeriesFixture {
  private static final int RECORDINGS = 12;
  private static final List<String> CLASSES = List.of("run", "walk");

  private static String inClass(int r) {
    return label(r) + "/rec" + (10 + r) + "/";
  }

  /** As Sensor Logger writes it; x is the time in ms, plus 1000 for each recording. */
  private static String sensor(int recording, int firstMs, int everyMs, int rows) {
    return "time,seconds_elapsed,z,y,x\n"
        + lines(rows, row -> row(recording, firstMs + row * everyMs));
  }

  private static String row(int recording, int ms) {
    long nanos = 1_700_000_000_000_000_000L + ms * 1_000_000L;
    return nanos + "," + ms / 1000.0 + ",0.5,1.5," + value(recording, ms);
  }

  private static Map<String, String> export(String folder, int recording) {
    return Map.of(
        folder + "Accelerometer.csv", sensor(recording, 10, 10, 40),
        folder + "Gyroscope.csv", sensor(recording, 3, 25, 18),
        folder + "Annotation.csv", "",
        folder + "Magnetometer.csv", "time,seconds_elapsed,z,y,x\n",
        folder + "Metadata.csv", "version,device name,platform\n3,phone,ios\n",
        folder + "._Gyroscope.csv", "\0\5");
  }

  private static Map<String, String> all(IntFunction<Map<String, String>> recording) {
    Map<String, String> files = new TreeMap<>();
    IntStream.range(0, RECORDINGS).mapToObj(recording).forEach(files::putAll);
    return files;
  }

  private static Map<String, String> exports() {
    return all(r -> export(inClass(r), r));
  }

  private static double[] channel(ParsedDataset dataset, String name) throws IOException {
    return channel(dataset, 0, preparation(dataset).channelNames().indexOf(name));
  }

  private static double[] line(int firstMs, int everyMs, int steps) {
    return IntStream.range(0, steps).mapToDouble(t -> value(0, firstMs + t * everyMs)).toArray();
  }

  private static List<String> classes(ParsedDataset dataset) {
    return dataset.balance().names();
  }

  private List<Found> predict(SeriesPreparation model, DatasetFile file) throws IOException {
    List<Found> found = new ArrayList<>();
    new NewRecordings(model).read(file, CLASSES, folder, found::add);
    return found;
  }

  private DatasetFile zipOfZips(IntFunction<String> name, int damaged) throws IOException {
    Path outer = Files.createTempFile(folder, "in", "");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(outer))) {
      for (int r = 0; r < RECORDINGS; r++) {
        out.putNextEntry(new ZipEntry(name.apply(r)));
        byte[] inner = Files.readAllBytes(zip(export("", r)).path());
        out.write(inner, 0, r == damaged ? inner.length / 2 : inner.length);
      }
    }
    return new DatasetFile(outer, "data.zip");
  }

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
        all(
            r ->
                Map.of(
                    inClass(r) + "acc.csv",
                    table.apply(r),
                    inClass(r) + "gyro.csv",
                    table.apply(r)));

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
  void aSensorThatManyLackIsLeftOutAndTheFileOfTheOtherGetsAnAnswer() throws IOException {
    Map<String, String> files = exports();
    files.keySet().removeIf(name -> name.matches("run/.*/Gyroscope.csv"));

    ParsedDataset dataset = read(zip(files));

    assertThat(dataset.faultCount()).isZero();
    assertThat(dataset.warnings()).contains(ImportNote.SENSORS_RARE.sentence("Gyroscope"));
    for (DatasetFile one : List.of(file("a.csv", sensor(0, 10, 10, 40)), zip(export("", 0)))) {
      assertThat(predict(preparation(dataset), one).get(0).item().get())
          .isEqualTo(item(dataset, 0));
    }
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
  void filesWithTheSensorInTheirNamesAreJoinedByTheRest() throws IOException {
    Map<String, String> files =
        all(
            r ->
                Map.of(
                    label(r) + "/light" + r + "_Accelerometer_100.0Hz.csv", sensor(r, 10, 10, 40),
                    label(r) + "/light" + r + "_Gyroscope_40.0Hz.csv", sensor(r, 3, 25, 18)));

    ParsedDataset dataset = read(zip(files));

    assertThat(dataset.training().items()).isEqualTo(RECORDINGS);
    assertThat(channel(dataset, "Gyroscope x")).containsExactly(line(10, 10, 40), within(0.01));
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

  @Test
  void aDamagedTableIsAFaultButNotesAreNone() throws IOException {
    Map<String, String> files = exports();
    files.put("run/rec10/notes.txt", "Dear all,\nit rained\nso we ran, slowly, home\nBye\n");
    files.put("run/rec12/Gyroscope.csv", "%PDF-1.7\n\0\1\2");

    assertThat(read(zip(files)).firstFaults())
        .extracting(DatasetFault::file)
        .containsExactly("run/rec12/Gyroscope.csv");
  }

  private DatasetFile twoInEachFolder(String one, String other) throws IOException {
    return zip(
        all(
            r ->
                Map.of(
                    inClass(r) + one, sensor(r, 10, 10, 40),
                    inClass(r) + other, sensor(r + 20, 10, 10, 40))));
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
  void aModelOfSingleFilesStillAnswersEachFile() throws IOException {
    DatasetFile data = twoInEachFolder("Accelerometer.csv", "Gyroscope.csv");

    SeriesPreparation model = preparation(read(data, "joinFiles=false"));

    assertThat(model.channelNames()).containsExactly("z", "y", "x");
    assertThat(predict(model, data)).hasSize(2 * RECORDINGS);
  }

  @Test
  void tablesOfSeveralRecordingsAreNotJoined() throws IOException {
    String table = longTable(RECORDINGS, 20);

    ParsedDataset dataset = read(zip(Map.of("acc.csv", table, "gyro.csv", table)), "as=series");

    assertThat(preparation(dataset).channelNames()).containsExactly("x", "y");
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
