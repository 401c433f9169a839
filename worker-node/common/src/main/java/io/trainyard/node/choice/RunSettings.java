package io.trainyard.node.choice;

import static io.trainyard.node.choice.DatasetCompatibility.invalid;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.ExpectedTimes;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterType;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.ModelDefaultsView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.engine.kind.ModelKind;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Completes what a user has asked for with what suits the dataset. Safe for use by any thread. */
public record RunSettings(ClusterResources cluster) {
  /** The numbers of the learning follow the optimizer and the epochs, augmentation the layers. */
  private static final DatasetDefaultsView.Rules RULES =
      new DatasetDefaultsView.Rules(
          HyperparameterCatalog.additional().stream()
              .filter(setting ->
                  setting.group() == HyperparameterDefinition.Group.AUGMENTATION
                      || (setting.group() == HyperparameterDefinition.Group.LEARNING
                          && setting.type() instanceof HyperparameterType.DecimalNumber))
              .map(HyperparameterDefinition::key)
              .toList());

  /** Returns the defaults of each model type, and what a request without one would get. */
  public DatasetDefaultsView defaults(TrainingData data) {
    Recommendation chosen = new ModelChooser(data, cluster).choose(GivenSettings.NONE);
    Recommendation usual =
        new FoldChoice(data).addTo(chosen, GivenSettings.NONE, chosen.hyperparameters());
    List<ModelDefaultsView> models = data.modelDefaults();
    TrainingTime time = TrainingTime.on(data, cluster);
    Recommendation best =
        models.get(0).hyperparameters() == null
            ? usual
            : new LongRunNotice(data, time).addTo(usual, GivenSettings.NONE);
    ExpectedTimes times = time.of(best, usual, models);
    return new DatasetDefaultsView(
        data.view().id(), models, best, times, SettingApplicability.of(data), RULES);
  }

  /**
   * Returns the settings of a run. Those of the request win.
   *
   * @param model null to choose it
   * @param data null for MNIST if it is not stored yet
   */
  public TrainingSpec complete(
      @Nullable ModelType model,
      TaskRequest request,
      GivenSettings given,
      @Nullable TrainingData data) {
    if (given.hasTimeBudget() && given.ofTrials()) {
      throw invalid(HyperparameterCatalog.TIME, CodedReason.of(ReasonCode.SEARCH_WITHOUT_TIME));
    } else if (given.hasTimeBudget() && data != null) {
      return withTimeBudget(model, request, data);
    }
    Object trees = request.additional().get(HyperparameterCatalog.TREES.key());
    if (trees != null && data != null && data.hasPicturesOfTable()) {
      TrainingSpec spec =
          complete(model, request.without(HyperparameterCatalog.TREES), given, data);
      return Boolean.TRUE.equals(trees) ? TreeChoice.leftOutOf(spec) : spec;
    }
    if (given.wantsFineTuning() && (data == null || data.kind().requiredEncoder().isEmpty())) {
      return fineTuning(model, request, given, data);
    }
    if (data == null) {
      given.encoder().ifPresent(RunSettings::checkForMnist);
    }
    if (model != null && data != null && data.kind().folds() == ModelKind.Folds.ALWAYS) {
      return withFolds(model, request, given, data);
    }
    if (model != null) {
      return data == null
          ? request.toSpec(model, withoutData(model, request, given))
          : explained(
              request.toSpec(model, defaults(model, given, data)),
              new ConvnetDefaults(data, given)::explain);
    }
    Recommendation chosen =
        data == null ? forMnist(request, given) : new ModelChooser(data, cluster).choose(given);
    // The encoder "none" leads to a model type that may not have this setting.
    TaskRequest rest =
        chosen.model() == ModelType.MLP ? request : request.without(HyperparameterCatalog.ENCODER);
    if (data != null) {
      TrainingSpec withoutFolds = rest.toSpec(chosen.model(), chosen.hyperparameters());
      chosen = new FoldChoice(data).addTo(chosen, given, withoutFolds.hyperparameters());
    }
    return rest.toSpec(chosen.model(), chosen.hyperparameters()).withChoice(chosen.choice());
  }

  /** A run that cannot follow the clock gets no time, and {@link IdleSettings} says so. */
  private TrainingSpec withTimeBudget(
      @Nullable ModelType model, TaskRequest request, TrainingData data) {
    TaskRequest untimed = request.without(HyperparameterCatalog.TIME);
    TrainingSpec asGiven = complete(model, untimed, GivenSettings.of(untimed), data);
    if (!TimeBudget.appliesTo(asGiven, data)) {
      return asGiven;
    }
    TaskRequest open = untimed.withEpochs(null);
    TrainingSpec standard = complete(model, open, GivenSettings.of(open), data);
    DatasetCompatibility.check(standard, data);
    return new TimeBudget(data, TrainingTime.on(data, cluster).forRun(standard))
        .fit(standard, request.withEpochs(null))
        .orElse(asGiven);
  }

  /** Fits a checked run to the free computers, and adds its time and a quick run to its choice. */
  public TrainingSpec fitToFreeComputers(
      TrainingSpec spec, GivenSettings given, TrainingData data) {
    LongRunNotice notice = new LongRunNotice(data, TrainingTime.on(data, cluster).forRun(spec));
    return explained(spec, run -> notice.addTo(run, given));
  }

  /** Adds the epochs that {@link #fitToFreeComputers} adds, to a run that is not checked yet. */
  public TrainingSpec withSharedEpochs(TrainingSpec spec, GivenSettings given, TrainingData data) {
    if (!DatasetCompatibility.accepts(spec, data)) {
      return spec; // Its time cannot be estimated. The caller's own check reports why.
    }
    SharedEpochs epochs = new SharedEpochs(data, TrainingTime.on(data, cluster).forRun(spec));
    return explained(spec, run -> epochs.addTo(run, given));
  }

  /** A run has a choice only if there is something to say. */
  static TrainingSpec explained(TrainingSpec spec, UnaryOperator<Recommendation> explanation) {
    ModelChoice before = Objects.requireNonNullElse(spec.choice(), ModelChoice.of(List.of()));
    Recommendation after =
        explanation.apply(new Recommendation(spec.model(), spec.hyperparameters(), before, null));
    return after.choice().equals(before)
        ? spec
        : spec.withChoice(after.choice()).withHyperparameters(after.hyperparameters());
  }

  /** The dataset is MNIST before it is stored, or one that the store cannot describe now. */
  private static Hyperparameters withoutData(
      ModelType model, TaskRequest request, GivenSettings given) {
    boolean usualMnist =
        request.datasetOrDefault().equals(TaskRequest.DEFAULT_DATASET)
            && given.encoder().isEmpty()
            && !given.wantsTabularRecipe()
            && !given.wantsConstantRate();
    return usualMnist ? MnistDefaults.of(model) : Hyperparameters.defaultsOf(model);
  }

  private TrainingSpec fineTuning(
      @Nullable ModelType model,
      TaskRequest request,
      GivenSettings given,
      @Nullable TrainingData data) {
    if (given.ofTrials()) {
      // Its trials would be ranked by networks that they may not keep.
      throw FineTuningChoice.refusal(
          "A search cannot fine-tune. Clone a fine-tuned run with other settings instead.");
    } else if (model != null && model != ModelType.MLP) {
      throw FineTuningChoice.withoutEncoder();
    } else if (data == null) {
      throw FineTuningChoice.refusal("Fine-tuning needs a stored dataset of texts or pictures.");
    }
    return new FineTuningChoice(data, cluster).complete(request, given);
  }

  private static TrainingSpec withFolds(
      ModelType model, TaskRequest request, GivenSettings given, TrainingData data) {
    Hyperparameters usual = defaults(model, given, data);
    Hyperparameters effective = request.toSpec(model, usual).hyperparameters();
    return request.toSpec(model, new FoldChoice(data).addTo(model, usual, given, effective));
  }

  static Hyperparameters defaults(ModelType model, GivenSettings given, TrainingData data) {
    return given
        .encoderInFront()
        .filter(encoder -> data.kind().requiredEncoder().isEmpty())
        .map(data::defaults)
        .orElseGet(() -> data.defaults(model, given));
  }

  private static void checkForMnist(Encoder encoder) {
    DatasetCompatibility.checkEncoder(encoder, any -> any.input() == Encoder.Input.PICTURES);
  }

  private static Recommendation forMnist(TaskRequest request, GivenSettings given) {
    ModelType model =
        given.encoder().isPresent() || given.hasRecipe()
            ? ModelType.MLP
            : given.modelOfLayers().orElse(ModelType.CNN);
    CodedReason why =
        given
            .encoder()
            .map(encoder -> CodedReason.of(ReasonCode.CHOSE_GIVEN_ENCODER, encoder.key()))
            .orElseGet(() ->
                given.hasRecipe()
                    ? CodedReason.of(
                        ReasonCode.CHOSE_FOR_SETTING,
                        model.name(),
                        HyperparameterCatalog.RECIPE.key())
                    : CodedReason.of(ReasonCode.CHOSE_FOR_DRAWINGS, model.name()));
    return new Recommendation(
        model, withoutData(model, request, given), ModelChoice.of(List.of(why)), null);
  }
}
