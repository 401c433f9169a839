package io.trainyard.node.choice;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.PictureColumns;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.contract.forecast.SeriesHistory;
import io.trainyard.contract.forecast.TimeStep;
import io.trainyard.contract.internal.kind.DatasetKind;
import io.trainyard.node.testing.SampleRecords;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Descriptions of datasets with two classes, of whose items 80 % are for training. */
final class ExampleData {
  private ExampleData() {}

  static TrainingData pictures(long items, int side, int channels) {
    return of(
        DatasetManifest.IMAGE_CLASSIFICATION,
        items,
        List.of(side, side, channels),
        PicturePreparation.of(PicturePreparation.Fit.PAD));
  }

  static TrainingData drawings(long items) {
    return of(
        DatasetManifest.IMAGE_CLASSIFICATION,
        items,
        List.of(28, 28),
        PicturePreparation.of(PicturePreparation.Fit.DRAWING));
  }

  static TrainingData pixelTable(long items) {
    PictureColumns columns = new PictureColumns("label", List.of("pixels"), 28, Map.of());
    return of(
        DatasetManifest.IMAGE_CLASSIFICATION,
        items,
        List.of(28, 28),
        PicturePreparation.of(PicturePreparation.Fit.DRAWING).from(columns));
  }

  static TrainingData recordings(long items, int steps) {
    return of(
        DatasetManifest.SERIES_CLASSIFICATION,
        items,
        List.of(1, steps),
        new SeriesPreparation(
            List.of(new Feature("x", 0, 1)), steps, SeriesSource.of(SeriesSource.Form.TS), null));
  }

  static TrainingData forecast() {
    ForecastSource source =
        new ForecastSource(
            "date",
            List.of(),
            NumericColumnFormat.DATE_YEAR_FIRST,
            List.of(),
            "sales",
            false,
            List.of(),
            null,
            Map.of());
    return of(
        DatasetKind.FORECAST.key(),
        1000,
        List.of(20),
        new ForecastPreparation(
            source,
            TimeStep.of(TimeStep.Unit.DAY, 1, 0, 1),
            7,
            0,
            new ForecastPreparation.Scaling(0, 1, 100, List.of()),
            new NumberLabel(
                0, new NumberLabel.Levels(-8, 8, 0, 1), new NumberLabel.Targets(-8, 8, null, 0, 1)),
            List.of(new SeriesHistory(List.of(), 0, "", List.of())),
            null));
  }

  /** A table with a column of texts for each flag, which says whether they are in English. */
  static TrainingData table(long items, Boolean... english) {
    List<InputColumn> numbers =
        Stream.of("a", "b")
            .<InputColumn>map(name ->
                new InputColumn.NumberInput(
                    name,
                    NumericColumnFormat.DECIMAL_POINT,
                    0,
                    0,
                    1,
                    List.of(),
                    "1",
                    List.of(),
                    null))
            .toList();
    List<TextColumn> texts =
        Stream.of(english).map(is -> new TextColumn("text", "Good.", is, 200, 80)).toList();
    return of(
        DatasetManifest.TABULAR_CLASSIFICATION,
        items,
        List.of(2),
        new TablePreparation(
            numbers, List.of("a", "b"), true, "class", ",", texts, null, null, null));
  }

  static TrainingData amounts(NumberLabel label) {
    TablePreparation table =
        (TablePreparation) Objects.requireNonNull(table(500).manifest().preparation());
    return of(
        DatasetManifest.TABULAR_CLASSIFICATION,
        500,
        List.of(2),
        new TablePreparation(
            table.inputs(), table.columns(), true, "cost", ",", List.of(), label, null, null));
  }

  private static TrainingData of(
      String kind, long items, List<Integer> shape, Preparation preparation) {
    List<String> labels = List.of("a", "b");
    DatasetSplit training = new DatasetSplit(items * 8 / 10, List.of());
    DatasetSplit tenth = new DatasetSplit(items / 10, List.of());
    return new TrainingData(
        SampleRecords.datasetView(
            "id",
            "data",
            "test",
            false,
            Instant.EPOCH,
            shape,
            2,
            labels,
            training.items(),
            tenth.items(),
            tenth.items(),
            1,
            1,
            1,
            1,
            List.of(),
            kind,
            null),
        SampleRecords.datasetManifest(
            kind, shape, 2, labels, false, null, null, training, tenth, tenth, preparation),
        () -> false);
  }
}
