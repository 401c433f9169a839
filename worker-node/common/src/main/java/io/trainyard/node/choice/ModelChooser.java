package io.trainyard.node.choice;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.TabularRecipe;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.kind.ModelAdvice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the model type, the encoder and the defaults for one dataset, and says why. */
record ModelChooser(TrainingData data, ClusterResources cluster) {
  /** An encoder is clearly less accurate on pictures whose longer side has fewer pixels. */
  private static final int ENOUGH_PIXELS = 128;

  Recommendation choose(GivenSettings given) {
    return new AnswerChoice(data)
        .addTo(new ConvnetDefaults(data, given).explain(model(given)), given);
  }

  private Recommendation model(GivenSettings given) {
    Optional<Encoder> required = data.kind().requiredEncoder();
    if (required.isPresent()) {
      ModelAdvice advice = data.advice(cluster);
      return detector(CodedReason.of(advice.reason(), advice.values().toArray()), given);
    }
    Optional<Encoder> wanted = given.encoderInFront();
    if (wanted.isPresent()) {
      return withEncoder(
          wanted.get(), CodedReason.of(ReasonCode.CHOSE_GIVEN_ENCODER, wanted.get().key()));
    }
    Optional<ModelType> needed = given.modelOfLayers();
    if (needed.isPresent()) {
      return forSetting(needed.get(), HyperparameterCatalog.LAYERS.key(), given);
    }
    // Busy workers count, too, so that the next run gets the same encoder and its embeddings.
    ModelAdvice advice = data.advice(cluster);
    boolean recipe = given.wantsTabularRecipe() || (given.hasRecipe() && data.hasPicturesOfTable());
    Recommendation network =
        recipe && advice.approach() != ModelAdvice.Approach.TABULAR_RECIPE
            ? forSetting(ModelType.MLP, HyperparameterCatalog.RECIPE.key(), given)
            : follow(advice, given);
    return addForecaster(network, advice.forecaster(), given);
  }

  private Recommendation detector(CodedReason why, GivenSettings given) {
    DetectorRecipes recipes = new DetectorRecipes(data, given);
    Hyperparameters seen = recipes.standard();
    List<CodedReason> sentences = new ArrayList<>(List.of(why));
    recipes.aboutTiles(seen).ifPresent(sentences::add);
    sentences.add(encodingTime(seen));
    return new Recommendation(ModelType.MLP, seen, ModelChoice.of(sentences), null);
  }

  private Recommendation follow(ModelAdvice advice, GivenSettings given) {
    ReasonCode why = advice.reason();
    Object[] values = advice.values().toArray();
    return switch (advice.approach()) {
      case TABULAR_RECIPE ->
          new TreeChoice(data)
              .addTo(
                  recommend(
                      ModelType.MLP,
                      given.hasRecipe() || LayerSettings.hasOwnLayers(given.values())
                          ? data.defaults(ModelType.MLP, given)
                          : TabularRecipe.defaultsFor(data.view()),
                      CodedReason.of(why, values)),
                  given);
      case FIXED_EMBEDDING ->
          given.wantsNoEncoder()
              ? forSetting(ModelType.LSTM, HyperparameterCatalog.ENCODER.key(), given)
              : recommend(ModelType.MLP, data.defaults(ModelType.MLP), CodedReason.of(why, values));
      case PRETRAINED ->
          againstEncoder(given)
              .orElseGet(() ->
                  ifObtainable(
                      advice.encoders().get(0),
                      CodedReason.of(why, values),
                      advice.encoders().get(1),
                      given));
      case FROM_SCRATCH ->
          againstEncoder(given)
              .filter(ruledOut -> advice.forecaster().isEmpty())
              .orElseGet(() -> fromScratch(given, why, values));
    };
  }

  private static Recommendation recommend(
      ModelType model, Hyperparameters defaults, CodedReason why) {
    return new Recommendation(model, defaults, ModelChoice.of(List.of(why)), null);
  }

  private Recommendation forSetting(ModelType model, String key, GivenSettings given) {
    return recommend(
        model,
        data.defaults(model, given),
        CodedReason.of(ReasonCode.CHOSE_FOR_SETTING, model.name(), key));
  }

  private Optional<Recommendation> againstEncoder(GivenSettings given) {
    return given.againstEncoder().map(key -> fromScratch(given, ReasonCode.CHOSE_FOR_SETTING, key));
  }

  /** Takes the substitute only if it is stored, because its download would fail, too. */
  private Recommendation ifObtainable(
      Encoder best, CodedReason why, Encoder substitute, GivenSettings given) {
    Optional<String> obstacle = cluster.whyUnavailable(best);
    if (obstacle.isEmpty()) {
      return withEncoder(best, why);
    }
    return cluster.isStored(substitute)
        ? withEncoder(
            substitute,
            CodedReason.of(ReasonCode.CHOSE_STORED_ENCODER, substitute.key(), best.key()))
        : fromScratch(given, ReasonCode.CHOSE_WITHOUT_WEIGHTS, obstacle.get(), best.key());
  }

  private Recommendation withEncoder(Encoder encoder, CodedReason why) {
    DatasetCompatibility.checkEncoder(encoder, data::fits);
    List<CodedReason> sentences = new ArrayList<>(List.of(why, encodingTime(encoder)));
    boolean pictures = encoder.input() == Encoder.Input.PICTURES;
    if (pictures && Math.max(data.shape().length(0), data.shape().length(1)) < ENOUGH_PIXELS) {
      sentences.add(
          CodedReason.of(
              ReasonCode.PICTURES_SMALL_FOR_ENCODER,
              data.shape().length(1),
              data.shape().length(0)));
    }
    if (pictures && data.shape().pictureChannels() == 1) {
      sentences.add(CodedReason.of(ReasonCode.CNN_MAY_BE_BETTER));
    }
    return new Recommendation(
        ModelType.MLP, data.defaults(encoder), ModelChoice.of(sentences), null);
  }

  /** The sentence gets the model type as its first value. */
  private Recommendation fromScratch(GivenSettings given, ReasonCode why, Object... moreValues) {
    ModelType model = data.modelDefaults().get(0).model();
    Object[] values = Stream.concat(Stream.of(model.name()), Stream.of(moreValues)).toArray();
    Recommendation chosen =
        recommend(model, data.defaults(model, given), CodedReason.of(why, values));
    return data.kind().inPlaceOfEncoder().map(CodedReason::of).map(chosen::because).orElse(chosen);
  }

  CodedReason encodingTime(Encoder encoder) {
    return encodingTime(data.defaults(encoder));
  }

  private CodedReason encodingTime(Hyperparameters settings) {
    long items = data.view().items();
    Embedding embedding = data.embedding(ModelType.MLP, settings).orElseThrow();
    double seconds = embedding.seconds(items, cluster.threads().free());
    return seconds <= 100
        ? CodedReason.of(ReasonCode.ENCODING_SECONDS, items, 5 * (int) Math.ceil(seconds / 5))
        : CodedReason.of(ReasonCode.ENCODING_MINUTES, items, (int) Math.round(seconds / 60));
  }

  /** Decides whether a pretrained model forecasts beside the network, which stays as it is. */
  private Recommendation addForecaster(
      Recommendation chosen, Optional<Encoder> advised, GivenSettings given) {
    Optional<Encoder> wanted = given.encoder().filter(Encoder::forecasts);
    if (wanted.isPresent()) {
      DatasetCompatibility.checkEncoder(wanted.get(), data::fits);
      return withForecaster(chosen, wanted.get(), ReasonCode.FORECASTER_GIVEN);
    }
    if (advised.isEmpty() || chosen.model() != ModelType.MLP || given.wantsNoForecaster()) {
      return chosen;
    }
    Encoder best = advised.get();
    return cluster
        .whyUnavailable(best)
        .map(why -> chosen.because(CodedReason.of(ReasonCode.FORECASTER_MISSING, best.key(), why)))
        .orElseGet(() -> withForecaster(chosen, best, ReasonCode.FORECASTER_CHOSEN));
  }

  private static Recommendation withForecaster(
      Recommendation chosen, Encoder encoder, ReasonCode why) {
    return FoldChoice.with(
        chosen, HyperparameterCatalog.ENCODER, encoder.key(), CodedReason.of(why, encoder.key()));
  }
}
