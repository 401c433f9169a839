package io.trainyard.engine.assessment;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.score.Assessment;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.diagnosis.FailedSettings;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.SoftwareVersions;
import io.trainyard.engine.targets.ItemPosition;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Trains a small MLP on generated items, and assesses it. */
final class SampleTraining {

  static final NumberLabel PRICE =
      new NumberLabel(
          500,
          new NumberLabel.Levels(-500, 1500, 500, 1000),
          new NumberLabel.Targets(0, 1000, null, 500, 100));

  /** Gives the class or price for random normal numbers, and may change them. */
  @FunctionalInterface
  interface Items {
    double label(float[] numbers, Random random);
  }

  private final ItemShape shape;
  private final int classes;
  private final Preparation preparation;
  private final Items items;
  private Map<String, Object> settings = Map.of("units", List.of(32));
  private ModelType model = ModelType.MLP;
  private int batchSize = 32;
  private int epochs = 30;
  private double learningRate = 0.01;
  private int training = 400;
  private int heldOut = 400;

  SampleTraining(ItemShape shape, int classes, Preparation preparation, Items items) {
    this.shape = shape;
    this.classes = classes;
    this.preparation = preparation;
    this.items = items;
  }

  /** With the columns x0, x1 and so on; one class means that the label is a {@link #PRICE}. */
  static SampleTraining table(int columns, int classes, Items items) {
    return table(
        IntStream.range(0, columns).mapToObj(i -> number("x" + i)).toList(), classes, items);
  }

  static SampleTraining table(List<InputColumn> inputs, int classes, Items items) {
    TablePreparation table =
        new TablePreparation(
            inputs,
            inputs.stream().map(InputColumn::name).toList(),
            true,
            null,
            null,
            List.of(),
            classes == 1 ? PRICE : null,
            null,
            null);
    return new SampleTraining(ItemShape.of(table.itemSize()), classes, table, items);
  }

  /** Each class is a tag. */
  static SampleTraining tags(int columns, int tags, Items items) {
    List<InputColumn> inputs = IntStream.range(0, columns).mapToObj(i -> number("x" + i)).toList();
    List<String> names = inputs.stream().map(InputColumn::name).toList();
    TablePreparation table =
        new TablePreparation(
            inputs, names, true, "tags", ",", List.of(), null, new TagLabel("tags", "|"), null);
    return new SampleTraining(ItemShape.of(columns), tags, table, items);
  }

  static InputColumn number(String name) {
    return new InputColumn.NumberInput(
        name, NumericColumnFormat.DECIMAL_POINT, 0, 0, 1, List.of(), "1", List.of(), null);
  }

  /** Each class raises one number by the distance. */
  static Items clusters(int classes, float distance) {
    return (numbers, random) -> {
      int label = random.nextInt(classes);
      numbers[label] += distance;
      return label;
    };
  }

  SampleTraining learning(int count, double rate) {
    epochs = count;
    learningRate = rate;
    return this;
  }

  SampleTraining batchesOf(int items) {
    batchSize = items;
    return this;
  }

  SampleTraining cnn(String layers) {
    model = ModelType.CNN;
    return with(Map.of("layers", layers));
  }

  /** The validation and the test split each have so many held-out items. */
  SampleTraining sizes(int trainingItems, int heldOutItems) {
    training = trainingItems;
    heldOut = heldOutItems;
    return this;
  }

  SampleTraining with(Map<String, Object> more) {
    settings = LayerSettings.merged(settings, more);
    return this;
  }

  Assessment assess() throws IOException {
    try (AssessedTraining run = train(UnaryOperator.identity())) {
      return run.assessment();
    }
  }

  Assessment assessAfter(FailedSettings.Failure... ancestors) throws IOException {
    try (AssessedTraining run =
        AssessedTraining.of(provenance(), job(), new FailedSettings(List.of(ancestors)))) {
      return run.assessment();
    }
  }

  AssessedTraining train(UnaryOperator<TrainingJob> change) throws IOException {
    return AssessedTraining.of(provenance(), change.apply(job()));
  }

  TrainingJob job() {
    ModelProvenance model = provenance();
    return TrainingJob.of(
        model.layout(),
        model.hyperparameters(),
        split(Split.TRAINING),
        split(Split.VALIDATION),
        split(Split.TEST));
  }

  private ModelProvenance provenance() {
    Hyperparameters chosen = new Hyperparameters(epochs, batchSize, learningRate, 1, settings);
    List<String> names = IntStream.range(0, classes).mapToObj(i -> "class " + i).toList();
    return new ModelProvenance(
        model,
        "d".repeat(64),
        false,
        shape.dimensions(),
        classes,
        names,
        chosen,
        epochs,
        0,
        SoftwareVersions.current(),
        preparation,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /** The numbers and the label of each item of a split. */
  List<AssessmentItemReader.Item> items(Split split) {
    int count = split == Split.TRAINING ? training : heldOut;
    Random random = new Random(1000L * split.name().hashCode());
    List<AssessmentItemReader.Item> made = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      float[] numbers = new float[shape.size()];
      IntStream.range(0, numbers.length).forEach(at -> numbers[at] = (float) random.nextGaussian());
      double label = items.label(numbers, random);
      double[] encoded =
          TagLabel.of(preparation) == null
              ? new double[] {label}
              : IntStream.range(0, classes).mapToDouble(tag -> tag == label ? 1 : 0).toArray();
      made.add(new AssessmentItemReader.Item(new ItemPosition(split, i), encoded, numbers));
    }
    return made;
  }

  SplitData split(Split split) {
    return AssessedTraining.split(items(split), provenance());
  }
}
