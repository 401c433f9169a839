package io.trainyard.data.recording;

import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.DataKinds;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import io.trainyard.data.table.TableFixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Writes files of recordings, and reads them as an upload is read. */
abstract class RecordingFixture {
  @TempDir Path folder;
  private final List<ParsedDataset> opened = new ArrayList<>();

  @AfterEach
  void closeDatasets() throws IOException {
    for (ParsedDataset dataset : opened) {
      dataset.close();
    }
  }

  /** Differs for all recordings and steps, and a float holds it exactly. */
  static double value(int recording, int step) {
    return 1000 * recording + step + 0.5;
  }

  static double[] values(int recording, int steps) {
    return IntStream.range(0, steps).mapToDouble(step -> value(recording, step)).toArray();
  }

  static String label(int recording) {
    return recording % 2 == 0 ? "run" : "walk";
  }

  static String join(String separator, int count, IntFunction<Object> part) {
    return IntStream.range(0, count)
        .mapToObj(i -> String.valueOf(part.apply(i)))
        .collect(Collectors.joining(separator));
  }

  static String lines(int count, IntFunction<Object> line) {
    return join("\n", count, line) + "\n";
  }

  /** The channel y is the negative of x. */
  static String steps(String start, int recording, int steps, String end) {
    return lines(
        steps, t -> start + t + "," + value(recording, t) + "," + -value(recording, t) + end);
  }

  static String longTable(int recordings, int steps) {
    return "id,time,x,y,label\n"
        + join("", recordings, r -> steps("r" + r + ",", r, steps, "," + label(r)));
  }

  /** The channel x counts the rows. */
  static String log(int rows, int run) {
    return "time,x,activity\n" + lines(rows, t -> t * 20 + "," + (t + 0.5) + "," + label(t / run));
  }

  DatasetFile file(String name, String text) throws IOException {
    return DatasetFile.of(Files.writeString(Files.createTempFile(folder, "in", ""), text), name);
  }

  DatasetFile zip(Map<String, String> files) throws IOException {
    Path zip = Files.createTempFile(folder, "in", "");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        out.putNextEntry(new ZipEntry(file.getKey()));
        out.write(file.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }
    return DatasetFile.of(zip, "data.zip");
  }

  ParsedDataset read(String text, String... options) throws IOException {
    return read(file("data.csv", text), options);
  }

  ParsedDataset read(DatasetFile file, String... options) throws IOException {
    Map<String, String> fields = new HashMap<>();
    Stream.of(options)
        .map(option -> option.split("=", 2))
        .forEach(pair -> fields.put(pair[0], pair[1]));
    StagingLimits limits = new StagingLimits(1 << 28, () -> {});
    ParsedDataset dataset =
        DataKinds.read(
            new Upload(
                Upload.SentAs.TABLE,
                file,
                Optional.empty(),
                UploadOptions.of(fields),
                folder,
                limits));
    opened.add(dataset);
    return dataset;
  }

  static SeriesPreparation preparation(ParsedDataset dataset) {
    return (SeriesPreparation) Objects.requireNonNull(dataset.preparation());
  }

  static float[] item(ParsedDataset dataset, int index) throws IOException {
    return TableFixture.item(dataset, index);
  }

  /** A channel of an item in the units of its file. */
  static double[] channel(ParsedDataset dataset, int index, int channel) throws IOException {
    SeriesPreparation preparation = preparation(dataset);
    float[] item = item(dataset, index);
    return IntStream.range(0, preparation.steps())
        .mapToDouble(step ->
            preparation.channels().get(channel).value(item[channel * preparation.steps() + step]))
        .toArray();
  }
}
