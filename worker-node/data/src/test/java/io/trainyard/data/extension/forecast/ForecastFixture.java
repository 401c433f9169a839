package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.DataKinds;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

/** Writes tables of series, and reads them as an upload is read. */
public abstract class ForecastFixture {
  public static final LocalDate MONDAY = LocalDate.of(2024, 1, 1);

  @TempDir public Path folder;

  public static String lines(String header, int count, IntFunction<Object> line) {
    return IntStream.range(0, count)
        .mapToObj(i -> line.apply(i) + "\n")
        .collect(Collectors.joining("", header + "\n", ""));
  }

  static String days(int count) {
    return lines("date,sales", count, i -> MONDAY.plusDays(i) + "," + (100 + i));
  }

  public DatasetFile file(String text) throws IOException {
    return DatasetFile.of(Files.writeString(Files.createTempFile(folder, "in", ""), text), "a.csv");
  }

  /** The caller closes it, unless it is a forecast, which has no files. */
  public ParsedDataset read(String text, String... options) throws IOException {
    return read(text, Optional.empty(), options);
  }

  public ParsedDataset read(String text, Optional<DatasetFile> second, String... options)
      throws IOException {
    Map<String, String> fields =
        Stream.of(options)
            .map(option -> option.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    return DataKinds.read(
        new Upload(
            Upload.SentAs.TABLE,
            file(text),
            second,
            UploadOptions.of(fields),
            Files.createTempDirectory(folder, "staged"),
            new StagingLimits(Long.MAX_VALUE, () -> {})));
  }

  public static ForecastPreparation model(ParsedDataset dataset) {
    return (ForecastPreparation) Objects.requireNonNull(dataset.preparation());
  }

  public ForecastPreparation model(String text, String... options) throws IOException {
    return model(read(text, options));
  }

  public static Series first(ForecastPreparation model) {
    return Series.of(model.history().get(0));
  }

  /** The first time of the forecast. */
  public static String next(ForecastPreparation model) {
    return model.step().text(first(model).end());
  }
}
