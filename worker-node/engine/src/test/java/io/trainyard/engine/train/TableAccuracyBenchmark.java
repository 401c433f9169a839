package io.trainyard.engine.train;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import io.trainyard.engine.model.NetworkLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;

/**
 * Measures the test accuracy of an MLP with default hyperparameters on tables, for
 * infra/benchmarks/README.md; run it by hand. Each argument is {@code FILE=LABEL}. Prints the mean
 * of five trainings, each of which leaves out one in five rows of each class for the test.
 */
final class TableAccuracyBenchmark {
  private static final int FOLDS = 5;

  private TableAccuracyBenchmark() {}

  public static void main(String[] args) throws IOException {
    System.out.println("table rows inputs classes epochs batch accuracy seconds");
    for (String arg : args) {
      int split = arg.lastIndexOf('=');
      measure(Path.of(arg.substring(0, split)), arg.substring(split + 1));
    }
  }

  private static void measure(Path file, String label) throws IOException {
    UploadOptions options = UploadOptions.of(Map.of("label", label));
    String name = String.valueOf(file.getFileName());
    try (ParsedDataset table =
        TableFiles.read(
            DatasetFile.of(file, name),
            Optional.empty(),
            options,
            Files.createTempDirectory("table-accuracy"),
            new StagingLimits(Long.MAX_VALUE, () -> {}))) {
      IndexedItems rows = table.training();
      int[] folds = folds(rows);
      Hyperparameters defaults = defaults(table, rows.items() * (FOLDS - 1) / FOLDS);
      long start = System.nanoTime();
      double accuracy = 0;
      for (int fold = 0; fold < FOLDS; fold++) {
        accuracy += accuracy(rows, folds, fold, defaults) / FOLDS;
      }
      System.out.printf(
          Locale.ROOT,
          "%s %d %d %d %d %d %.4f %.1f%n",
          name,
          rows.items(),
          rows.itemShape().size(),
          rows.classes(),
          defaults.epochs(),
          defaults.batchSize(),
          accuracy,
          (System.nanoTime() - start) / 1e9 / FOLDS);
    }
  }

  /** The rows of each class take turns. */
  private static int[] folds(IndexedItems rows) throws IOException {
    int[] folds = new int[Math.toIntExact(rows.items())];
    int[] seen = new int[rows.classes()];
    for (int row = 0; row < folds.length; row++) {
      folds[row] = seen[rows.label(row)]++ % FOLDS;
    }
    return folds;
  }

  private static Hyperparameters defaults(ParsedDataset table, long trainingRows) {
    List<String> classes = table.balance().names();
    DatasetView view =
        new DatasetView(
            "table",
            "table",
            "",
            false,
            Instant.EPOCH,
            table.training().itemShape().dimensions(),
            classes.size(),
            classes,
            trainingRows,
            0,
            0,
            1,
            1,
            1,
            1,
            List.of(),
            table.kind(),
            List.of(),
            List.of(),
            List.of(),
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    return Hyperparameters.defaultsOf(ModelType.MLP, view);
  }

  private static double accuracy(IndexedItems rows, int[] folds, int fold, Hyperparameters defaults)
      throws IOException {
    TrainingJob job =
        TrainingJob.of(
            NetworkLayout.of(
                ModelType.MLP,
                rows.itemShape(),
                rows.classes(),
                Hyperparameters.defaultsOf(ModelType.MLP)),
            defaults,
            ChunkedSplits.inMemory(rows, rows(folds, fold, false)),
            ChunkedSplits.inMemory(rows, LongStream.empty().iterator()),
            ChunkedSplits.inMemory(rows, rows(folds, fold, true)));
    TrainingOutcome outcome =
        new Trainer(System::nanoTime)
            .train(job, new TrainingListener() {}, () -> false, SteeringSource.none());
    return ((TrainingOutcome.Finished) outcome).test().score().value();
  }

  private static PrimitiveIterator.OfLong rows(int[] folds, int fold, boolean tested) {
    return LongStream.range(0, folds.length)
        .filter(row -> (folds[(int) row] == fold) == tested)
        .iterator();
  }
}
