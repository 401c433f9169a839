package io.trainyard.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.PictureColumns;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.SeriesHistory;
import io.trainyard.contract.forecast.SeriesReading;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.contract.internal.kind.DatasetKind;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.contract.score.RareClass;
import io.trainyard.contract.score.Sums;
import io.trainyard.contract.transfer.ExportIndex;
import io.trainyard.data.picture.ink.KnownStyles;
import io.trainyard.node.service.ExportRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExportFormatTest {
  private static final DatasetSplit NONE = new DatasetSplit(0, List.of());
  private static final NumberLabel PRICE =
      new NumberLabel(
          500,
          new NumberLabel.Levels(0, 1e6, 500, 100),
          new NumberLabel.Targets(0, 1000, null, 500, 100));

  @TempDir Path folder;
  private final TwoClusters clusters = new TwoClusters();

  @Test
  void picturesAndTablesHaveFormat2() throws IOException {
    TablePreparation table =
        new TablePreparation(
            List.of(), List.of("price"), true, "price", null, List.of(), PRICE, null, null);
    store("table", DatasetManifest.TABULAR_CLASSIFICATION, table, null);

    assertThat(formatOf("animals", "table")).isEqualTo(2);
  }

  @Test
  void picturesWithAStyleNeedFormat6() throws IOException {
    PicturePreparation plain = PicturePreparation.of(PicturePreparation.Fit.PAD);
    store("drawings", DatasetManifest.IMAGE_CLASSIFICATION, plain.with(KnownStyles.MNIST), null);

    assertThat(formatOf("animals", "drawings")).isEqualTo(6);
  }

  @Test
  void picturesFromATableNeedFormat6() throws IOException {
    PicturePreparation plain = PicturePreparation.of(PicturePreparation.Fit.PAD);
    PictureColumns columns = new PictureColumns("emotion", List.of("pixels"), 48, Map.of());
    store("faces", DatasetManifest.IMAGE_CLASSIFICATION, plain.from(columns), null);

    assertThat(formatOf("animals", "faces")).isEqualTo(6);
  }

  @Test
  void oneDatasetWithFloatLabelsNeedsFormat3() throws IOException {
    store("levels", DatasetManifest.SERIES_CLASSIFICATION, recordings(null, PRICE), null);
    store("floats", DatasetManifest.SERIES_CLASSIFICATION, recordings(null, PRICE), 1);

    assertThat(formatOf("animals", "levels")).isEqualTo(2);
    assertThat(formatOf("animals", "floats")).isEqualTo(3);
  }

  @Test
  void oneDatasetOfJoinedSensorsNeedsFormat3() throws IOException {
    store("single", DatasetManifest.SERIES_CLASSIFICATION, recordings(null, null), null);
    store(
        "joined",
        DatasetManifest.SERIES_CLASSIFICATION,
        recordings(List.of("acc", "gyro"), null),
        null);

    assertThat(formatOf("animals", "single")).isEqualTo(2);
    assertThat(formatOf("animals", "joined")).isEqualTo(3);
  }

  @Test
  void aForecastWithAReadingNeedsFormat4() throws IOException {
    SeriesReading reading =
        new SeriesReading(
            ReadingOptions.NONE,
            ReadingOptions.Combine.SUM,
            ReadingOptions.Missing.ZERO,
            true,
            null,
            null,
            null,
            null,
            null);
    store("released", DatasetKind.FORECAST.key(), forecast(null), 1);
    store("read", DatasetKind.FORECAST.key(), forecast(reading), 1);

    assertThat(formatOf("released")).isEqualTo(3);
    assertThat(formatOf("animals", "read")).isEqualTo(4);
  }

  @Test
  void aForecastWithTheCorrectedCalendarsNeedsFormat5() throws IOException {
    SeriesReading reading =
        new SeriesReading(
            new ReadingOptions(null, null, null, "JP", null, null),
            ReadingOptions.Combine.SUM,
            ReadingOptions.Missing.ZERO,
            false,
            null,
            null,
            null,
            null,
            2);
    store("japan", DatasetKind.FORECAST.key(), forecast(reading), 1);

    assertThat(formatOf("japan")).isEqualTo(5);
  }

  @Test
  void aVerdictAboutARareClassNeedsFormat4() throws IOException {
    clusters.addSucceededRun(TwoClusters.RUN, null);
    Estimate rare =
        Estimate.of("accuracy", 0.9, 0.8, 1, 0.9, 99, null, null)
            .withRare(new RareClass("cat", 0.7, 0.2, 0.1, null));
    clusters.outcome =
        result ->
            result.withAssessment(
                Assessment.withoutVerdict(
                    rare,
                    List.of(),
                    List.of(),
                    null,
                    List.of(),
                    List.of(),
                    ItemPage.EMPTY,
                    ItemPage.EMPTY,
                    List.of()));
    clusters.addSucceededRun(TwoClusters.CHILD, null);

    assertThat(formatOf(clusters.export(folder.resolve("usual.zip"), TwoClusters.RUN)))
        .isEqualTo(2);
    assertThat(formatOf(clusters.export(folder.resolve("rare.zip"), TwoClusters.CHILD)))
        .isEqualTo(4);
  }

  @Test
  void aVerdictAboutRowsWithoutAnAmountNeedsFormat6() throws IOException {
    Estimate estimate =
        Estimate.of("error", 5, 4, 6, 9, 99, null, null)
            .withSums(new Sums(Sums.EXPECTED, 1, true, null, new Sums.LeftOut(50, 149)));
    clusters.outcome =
        result ->
            result.withAssessment(Assessment.ofForecast(estimate, List.of(), List.of(), List.of()));
    clusters.addSucceededRun(TwoClusters.RUN, null);

    assertThat(formatOf(clusters.export(folder.resolve("sums.zip"), TwoClusters.RUN))).isEqualTo(6);
  }

  private static Preparation forecast(@Nullable SeriesReading reading) {
    return new ForecastPreparation(
        new ForecastSource(
            "date",
            List.of(),
            NumericColumnFormat.DATE_YEAR_FIRST,
            List.of(),
            "price",
            true,
            List.of(),
            reading,
            Map.of()),
        TimeStep.of(TimeStep.Unit.DAY, 1, 0, 1),
        7,
        0,
        new ForecastPreparation.Scaling(0, 1, 100, List.of()),
        PRICE,
        List.of(new SeriesHistory(List.of(), 0, "", List.of())),
        null);
  }

  private static Preparation recordings(
      @Nullable List<String> sensors, @Nullable NumberLabel number) {
    SeriesSource source =
        new SeriesSource(SeriesSource.Form.FILES, null, null, null, null, sensors);
    return new SeriesPreparation(List.of(new Feature("x", 0, 1)), 9, source, number);
  }

  private void store(
      String name, String kind, Preparation preparation, @Nullable Integer labelFloats) {
    clusters.storeThere.storeDataset(
        name,
        new DatasetManifest(
            kind,
            List.of(1, 9),
            1,
            List.of("price"),
            false,
            NumberFormat.FLOAT,
            null,
            NONE,
            NONE,
            NONE,
            preparation,
            null,
            null,
            labelFloats,
            null,
            null,
            null));
  }

  private int formatOf(String... datasets) throws IOException {
    Path file = folder.resolve("export.zip");
    try (OutputStream out = Files.newOutputStream(file)) {
      clusters.export(
          new ExportRequest(List.of(), List.of(), List.of(datasets), false, false), out);
    }
    return formatOf(file);
  }

  private static int formatOf(Path file) throws IOException {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      byte[] index = zip.getInputStream(zip.getEntry("trainyard.json")).readAllBytes();
      return Json.read(index, ExportIndex.class).format();
    }
  }
}
