package io.trainyard.engine.assessment;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TabularRecipe;
import io.trainyard.contract.score.Estimate;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.SoftwareVersions;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.train.TableFiles;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Measures how often the interval holds the score on new items, for infra/benchmarks/README.md; run
 * it by hand. Arguments: {@code table} or {@code embeddings}, the items of a sample, the number of
 * samples, the percentage of labels to swap, and CSV files whose last column is the label. Each
 * sample is trained with the default settings in five folds, and judged on the other rows of its
 * file.
 */
final class AssessmentBenchmark {

  private final ParsedDataset table;
  private final boolean embeddings;
  private final List<AssessmentItemReader.Item> rows = new ArrayList<>();

  private AssessmentBenchmark(ParsedDataset table, boolean embeddings) throws IOException {
    this.table = table;
    this.embeddings = embeddings;
    for (int row = 0; row < table.training().items(); row++) {
      ByteBuffer stored = ByteBuffer.allocate(table.training().itemBytes());
      table.training().read(row, stored);
      float[] numbers = new float[table.features().size()];
      stored.flip().asFloatBuffer().get(numbers);
      for (int i = 0; embeddings && i < numbers.length; i++) {
        numbers[i] = (float) table.features().get(i).value(numbers[i]);
      }
      rows.add(
          new AssessmentItemReader.Item(
              new ItemPosition(Split.TEST, row), table.training().labelValues(row), numbers));
    }
  }

  public static void main(String[] args) throws IOException {
    System.out.println("file value low high truth new-items time swapped found findings");
    for (String file : Arrays.asList(args).subList(4, args.length)) {
      try (ParsedDataset table = read(Path.of(file))) {
        AssessmentBenchmark benchmark =
            new AssessmentBenchmark(table, args[0].equals("embeddings"));
        for (int sample = 0; sample < Integer.parseInt(args[2]); sample++) {
          System.out.println(
              Path.of(file).getFileName()
                  + " "
                  + benchmark.measure(
                      Integer.parseInt(args[1]),
                      Integer.parseInt(args[3]),
                      new Random(31L * sample + file.hashCode())));
        }
      }
    }
  }

  private static ParsedDataset read(Path file) throws IOException {
    String header = Files.readAllLines(file).get(0);
    String label = header.substring(header.lastIndexOf(',') + 1).replace("\"", "");
    return TableFiles.read(
        DatasetFile.of(file, file.toString()),
        Optional.empty(),
        UploadOptions.of(Map.of("label", label)),
        Files.createTempDirectory("assessment"),
        new StagingLimits(Long.MAX_VALUE, () -> {}));
  }

  private String measure(int items, int percentSwapped, Random random) throws IOException {
    Collections.shuffle(rows, random);
    int size = Math.min(items, rows.size() * 4 / 5);
    List<AssessmentItemReader.Item> sample = new ArrayList<>(rows.subList(0, size));
    Set<ItemPosition> swapped = swap(sample.subList(0, size * percentSwapped / 100), random);
    Collections.shuffle(sample, random);
    Map<String, List<AssessmentItemReader.Item>> splits =
        Map.of(
            "test",
            sample.subList(0, size / 6),
            "validation",
            sample.subList(size / 6, size / 4),
            "training",
            sample.subList(size / 4, size));
    try (AssessedTraining run = train(splits::get)) {
      Estimate estimate = run.estimate();
      long found =
          run.assessment().doubtfulLabels().items().stream()
              .limit(swapped.size())
              .filter(item ->
                  swapped.contains(
                      Objects.requireNonNull(splits.get(item.place().split()))
                          .get((int) item.place().index())
                          .position()))
              .count();
      return String.format(
          Locale.ROOT,
          "%.5g %.5g %.5g %.5g %d %.3f %d %d %s",
          estimate.value(),
          estimate.low(),
          estimate.high(),
          run.score(rows.subList(size, rows.size())),
          rows.size() - size,
          run.share(),
          swapped.size(),
          found,
          run.assessment().findings().stream()
              .map(finding -> finding.code() + finding.values())
              .toList());
    }
  }

  private Set<ItemPosition> swap(List<AssessmentItemReader.Item> items, Random random) {
    int classes = table.balance().names().size();
    items.replaceAll(item ->
        new AssessmentItemReader.Item(
            item.position(),
            new double[] {(item.label()[0] + 1 + random.nextInt(classes - 1)) % classes},
            item.features()));
    return items.stream().map(AssessmentItemReader.Item::position).collect(Collectors.toSet());
  }

  private AssessedTraining train(Function<String, List<AssessmentItemReader.Item>> splits)
      throws IOException {
    List<String> classes = table.balance().names();
    List<Integer> shape = table.training().itemShape().dimensions();
    Hyperparameters settings =
        defaults(
            new DatasetView(
                "table",
                "table",
                "",
                false,
                Instant.EPOCH,
                shape,
                classes.size(),
                classes,
                splits.apply("training").size(),
                1,
                1,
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
                null));
    ModelProvenance model =
        new ModelProvenance(
            ModelType.MLP,
            "table",
            false,
            shape,
            classes.size(),
            classes,
            settings,
            settings.epochs(),
            0,
            SoftwareVersions.current(),
            embeddings ? null : table.preparation(),
            null,
            null,
            null,
            null,
            null,
            null);
    Function<String, SplitData> data =
        splits.andThen(items -> AssessedTraining.split(items, model));
    return AssessedTraining.of(
        model,
        TrainingJob.of(
            model.layout(),
            settings,
            data.apply("training"),
            data.apply("validation"),
            data.apply("test")));
  }

  private Hyperparameters defaults(DatasetView view) {
    Hyperparameters usual =
        embeddings
            ? Hyperparameters.defaultsOf(Encoder.DINOV2_SMALL, view)
            : TabularRecipe.defaultsFor(view);
    Map<String, Object> additional = new HashMap<>(usual.additional());
    additional.remove(HyperparameterCatalog.ENCODER.key());
    additional.put(HyperparameterCatalog.FOLDS.key(), 5L);
    return new Hyperparameters(
        usual.epochs(), usual.batchSize(), usual.learningRate(), usual.seed(), additional);
  }
}
