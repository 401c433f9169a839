package io.trainyard.desktop.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.ApplicableSettings;
import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.ExpectedTimes;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.ModelDefaultsView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.QuickRun;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.TabularRecipe;
import io.trainyard.desktop.shared.choice.ModelOptions;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** What a master answers about datasets for which it recommends an encoder. */
public final class SampleOptions {
  public static final ModelChoice CHOICE =
      new ModelChoice(
          "Chose dinov2-small.",
          List.of(
              CodedReason.of(ReasonCode.CHOSE_PHOTO_ENCODER, "dinov2-small"),
              CodedReason.of(ReasonCode.ENCODING_SECONDS, 150, 20)));

  private static final ExpectedTimes NO_TIMES = new ExpectedTimes(1, Map.of(), Map.of(), null);

  private static final List<String> DEPENDENT = List.of("weightDecay", "warmupEpochs", "mirror");

  private SampleOptions() {}

  /** A dataset that is not stored yet. */
  public static ModelOptions planned() {
    return new ModelOptions(null, List.of(), null, null, List.of(), DEPENDENT);
  }

  /** Large photos, for which the CNN has more convolutions than usual. */
  public static ModelOptions photos() {
    Hyperparameters cnn =
        new Hyperparameters(30, 16, 0.001, 42, Map.of("filters", List.of(8, 16, 32, 64)));
    return options(
        dataset(DatasetManifest.IMAGE_CLASSIFICATION, List.of(224, 224, 3), List.of()),
        Encoder.DINOV2_SMALL,
        new ModelDefaultsView(ModelType.CNN, cnn, null, null));
  }

  public static ModelOptions texts() {
    return options(
        dataset(DatasetManifest.TABULAR_CLASSIFICATION, List.of(1), List.of("review")),
        Encoder.MINILM,
        new ModelDefaultsView(ModelType.CNN, null, "CNN needs pictures.", null));
  }

  public static ModelOptions table() {
    DatasetView table = dataset(DatasetManifest.TABULAR_CLASSIFICATION, List.of(4), List.of());
    return new ModelOptions(
        table,
        List.of(),
        new Recommendation(ModelType.MLP, TabularRecipe.defaultsFor(table), CHOICE, null),
        null,
        List.of(applicable(ModelType.MLP, Encoder.NONE, false, "recipe trees patience folds")),
        DEPENDENT);
  }

  /** A CNN that takes minutes and mirrors, and its quick run, which does not mirror. */
  public static Recommendation longTraining() {
    return new Recommendation(
        ModelType.CNN,
        new Hyperparameters(9, 16, 0.001, 42, Map.of("layers", "convnet-large", "mirror", true)),
        ModelChoice.of(
            List.of(
                CodedReason.of(ReasonCode.MIRRORS),
                CodedReason.of(ReasonCode.TRAINING_MINUTES, 5, 1, "--time quick"),
                CodedReason.of(ReasonCode.MORE_TIME, 25))),
        new QuickRun(new Hyperparameters(2, 16, 0.001, 42, Map.of("layers", "convnet-small")), 60));
  }

  /** The defaults of a dataset whose {@link #longTraining} can follow a time budget. */
  public static DatasetDefaultsView withTimeBudget(String dataset) {
    return new DatasetDefaultsView(
        dataset,
        List.of(),
        longTraining(),
        new ExpectedTimes(300, Map.of(), Map.of(), null),
        List.of(applicable(ModelType.CNN, Encoder.NONE, false, "mirror time")),
        new DatasetDefaultsView.Rules(DEPENDENT));
  }

  private static ModelOptions options(DatasetView dataset, Encoder best, ModelDefaultsView cnn) {
    return new ModelOptions(
        dataset,
        List.of(cnn),
        new Recommendation(ModelType.MLP, Hyperparameters.defaultsOf(best, dataset), CHOICE, null),
        null,
        withEncoders(best.input()),
        DEPENDENT);
  }

  private static List<ApplicableSettings> withEncoders(Encoder.Input input) {
    return Stream.of(Encoder.values())
        .filter(encoder -> encoder.input() == input)
        .map(Encoder::key)
        .flatMap(key ->
            Stream.of(
                applicable(ModelType.MLP, key, false, "encoder fineTune folds"),
                applicable(ModelType.MLP, key, true, "encoder fineTune gradient")))
        .toList();
  }

  private static ApplicableSettings applicable(
      ModelType model, String encoder, boolean fineTune, String further) {
    String keys = "units layers dropout optimizer weightDecay schedule warmupEpochs " + further;
    return new ApplicableSettings(
        model,
        encoder,
        fineTune,
        List.of(keys.split(" ", -1)),
        fineTune ? Map.of("optimizer", List.of("adam", "adamw")) : Map.of());
  }

  private static DatasetView dataset(String kind, List<Integer> shape, List<String> texts) {
    return new DatasetView(
        "id",
        "own",
        "upload",
        false,
        Instant.EPOCH,
        shape,
        2,
        List.of("a", "b"),
        120,
        15,
        15,
        1,
        1,
        1,
        1,
        List.of(),
        kind,
        List.of(),
        List.of(),
        texts,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /** The photos under another name, stored so many seconds after the first dataset. */
  public static JsonNode stored(String name, int second) throws IOException {
    ObjectNode view =
        (ObjectNode) Json.tree(Json.bytes(Objects.requireNonNull(photos().dataset())));
    view.putArray("classItems").add(75).add(75);
    return view.put("id", name)
        .put("name", name)
        .put("storedAt", Instant.ofEpochSecond(second).toString());
  }

  /** The answer of a master that says nothing about times and settings. */
  public static DatasetDefaultsView defaults(
      String dataset, List<ModelDefaultsView> models, Recommendation best) {
    return defaults(dataset, models, best, NO_TIMES, List.of());
  }

  public static DatasetDefaultsView defaults(
      String dataset,
      List<ModelDefaultsView> models,
      Recommendation best,
      ExpectedTimes times,
      List<ApplicableSettings> applicable) {
    return new DatasetDefaultsView(
        dataset, models, best, times, applicable, new DatasetDefaultsView.Rules(List.of()));
  }

  /** The answer of a master that lists and recommends only this model type. */
  public static DatasetDefaultsView recommending(String dataset, ModelDefaultsView only) {
    Hyperparameters settings =
        Objects.requireNonNullElse(
            only.hyperparameters(), Hyperparameters.defaultsOf(only.model()));
    return defaults(
        dataset, List.of(only), new Recommendation(only.model(), settings, CHOICE, null));
  }

  /** The answer from which these options follow. */
  public static DatasetDefaultsView answering(ModelOptions options) {
    Recommendation best = Objects.requireNonNull(options.recommendation());
    return defaults("id", options.models(), best, NO_TIMES, options.applicable());
  }
}
