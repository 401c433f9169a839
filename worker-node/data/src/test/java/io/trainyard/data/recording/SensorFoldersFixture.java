package io.trainyard.data.recording;

import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.data.recording.NewRecordings.Found;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Recordings with a table for each sensor. Each x is a line over time, so it shows a shift. */
abstract class SensorFoldersFixture extends RecordingFixture {
  static final int RECORDINGS = 12;
  static final List<String> CLASSES = List.of("run", "walk");

  static String inClass(int r) {
    return label(r) + "/rec" + (10 + r) + "/";
  }

  /** As Sensor Logger writes it; x is the time in ms, plus 1000 for each recording. */
  static String sensor(int recording, int firstMs, int everyMs, int rows) {
    return "time,seconds_elapsed,z,y,x\n"
        + lines(rows, row -> row(recording, firstMs + row * everyMs));
  }

  static String row(int recording, int ms) {
    long nanos = 1_700_000_000_000_000_000L + ms * 1_000_000L;
    return nanos + "," + ms / 1000.0 + ",0.5,1.5," + value(recording, ms);
  }

  static Map<String, String> export(String folder, int recording) {
    return Map.of(
        folder + "Accelerometer.csv", sensor(recording, 10, 10, 40),
        folder + "Gyroscope.csv", sensor(recording, 3, 25, 18),
        folder + "Annotation.csv", "",
        folder + "Magnetometer.csv", "time,seconds_elapsed,z,y,x\n",
        folder + "Metadata.csv", "version,device name,platform\n3,phone,ios\n",
        folder + "._Gyroscope.csv", "\0\5");
  }

  static Map<String, String> all(IntFunction<Map<String, String>> recording) {
    Map<String, String> files = new TreeMap<>();
    IntStream.range(0, RECORDINGS).mapToObj(recording).forEach(files::putAll);
    return files;
  }

  static Map<String, String> exports() {
    return all(r -> export(inClass(r), r));
  }

  static double[] channel(ParsedDataset dataset, String name) throws IOException {
    return channel(dataset, 0, preparation(dataset).channelNames().indexOf(name));
  }

  static double[] line(int firstMs, int everyMs, int steps) {
    return IntStream.range(0, steps).mapToDouble(t -> value(0, firstMs + t * everyMs)).toArray();
  }

  List<Found> predict(SeriesPreparation model, DatasetFile file) throws IOException {
    List<Found> found = new ArrayList<>();
    new NewRecordings(model).read(file, CLASSES, folder, found::add);
    return found;
  }

  DatasetFile zipOfZips(IntFunction<String> name, int damaged) throws IOException {
    Path outer = Files.createTempFile(folder, "in", "");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(outer))) {
      for (int r = 0; r < RECORDINGS; r++) {
        out.putNextEntry(new ZipEntry(name.apply(r)));
        byte[] inner = Files.readAllBytes(zip(export("", r)).path());
        out.write(inner, 0, r == damaged ? inner.length / 2 : inner.length);
      }
    }
    return DatasetFile.of(outer, "data.zip");
  }

  DatasetFile twoInEachFolder(String one, String other) throws IOException {
    return zip(
        all(r ->
            Map.of(
                inClass(r) + one, sensor(r, 10, 10, 40),
                inClass(r) + other, sensor(r + 20, 10, 10, 40))));
  }
}
