package io.trainyard.node.choice;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.TabularRecipe;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.PictureAdvice;
import io.trainyard.node.choice.ChoiceSentence.Filled;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the model type, the encoder and the defaults for one dataset, and says why. */
record ModelChooser(TrainingData data, ClusterMeans cluster) {
  /** Below this side, an encoder is clearly less accurate than it could be. */
  private static final int ENOUGH_PIXELS = 128;

  Recommendation choose(GivenSettings given) {
    Optional<Encoder> wanted = given.encoder();
    if (wanted.isPresent()) {
      return withEncoder(wanted.get(), ChoiceSentence.CHOSE_GIVEN_ENCODER.with(wanted.get().key()));
    }
    if (data.isTable() && data.texts().isEmpty()) {
      return mlp(
          given.hasRecipe()
              ? data.defaults(ModelType.MLP, given)
              : TabularRecipe.defaultsFor(data.view()),
          ChoiceSentence.CHOSE_FOR_TABLE.with(ModelType.MLP.name()));
    }
    if (given.wantsTabularRecipe()) {
      return mlp(
          data.defaults(ModelType.MLP, given),
          ChoiceSentence.CHOSE_FOR_SETTING.with(
              ModelType.MLP.name(), HyperparameterCatalog.RECIPE.key()));
    }
    if (data.hasRecordings()) {
      return forRecordings(given);
    }
    return given
        .againstEncoder()
        .map(key -> fromScratch(ChoiceSentence.CHOSE_FOR_SETTING, key))
        .orElseGet(() -> data.isTable() ? forTexts() : forPictures());
  }

  private static Recommendation mlp(Hyperparameters defaults, Filled why) {
    return new Recommendation(ModelType.MLP, defaults, ChoiceSentence.join(List.of(why)));
  }

  private Recommendation forRecordings(GivenSettings given) {
    if (!given.wantsNoEncoder()) {
      return mlp(data.defaults(ModelType.MLP), ChoiceSentence.CHOSE_FOR_RECORDINGS.with());
    }
    Filled why =
        ChoiceSentence.CHOSE_FOR_SETTING.with(
            ModelType.LSTM.name(), HyperparameterCatalog.ENCODER.key());
    return new Recommendation(
        ModelType.LSTM, data.defaults(ModelType.LSTM), ChoiceSentence.join(List.of(why)));
  }

  private Recommendation forTexts() {
    boolean english = data.texts().stream().allMatch(TextColumn::english);
    Encoder best = english ? Encoder.MINILM : Encoder.MULTILINGUAL_MINILM;
    Filled why = ChoiceSentence.CHOSE_TEXT_ENCODER.with(best.key(), english ? 1 : 0);
    return ifObtainable(best, why, Encoder.MULTILINGUAL_MINILM);
  }

  private Recommendation forPictures() {
    if (!data.hasPictures() || data.manifest().numberFormat() != NumberFormat.BYTE) {
      return fromScratch(ChoiceSentence.CHOSE_FOR_OTHER_ITEMS);
    }
    return switch (data.pictureAdvice()) {
      case TOO_SMALL -> fromScratch(ChoiceSentence.CHOSE_FOR_OTHER_ITEMS);
      case DRAWINGS -> fromScratch(ChoiceSentence.CHOSE_FOR_DRAWINGS);
      case ENOUGH_PLAIN_PICTURES -> fromScratch(ChoiceSentence.CHOSE_FOR_PLAIN_PICTURES);
      case PRETRAINED -> forPhotos();
    };
  }

  /** Counts busy workers, too, so that the next run gets the same encoder and its embeddings. */
  private Recommendation forPhotos() {
    Encoder accurate = Encoder.DINOV2_SMALL;
    Encoder fast = Encoder.RESNET18;
    if (PictureAdvice.encoderFor(data.shape(), data.view().items(), cluster.workers())
        == accurate) {
      return ifObtainable(accurate, ChoiceSentence.CHOSE_PHOTO_ENCODER.with(accurate.key()), fast);
    }
    double seconds = encodingSeconds(accurate, cluster.workers());
    Filled why =
        ChoiceSentence.CHOSE_FAST_ENCODER.with(fast.key(), accurate.key(), minutes(seconds));
    return ifObtainable(fast, why, accurate);
  }

  /** A download of the substitute would fail like that of the best, so it has to be stored. */
  private Recommendation ifObtainable(Encoder best, Filled why, Encoder substitute) {
    Optional<String> obstacle = cluster.whyUnavailable(best);
    if (obstacle.isEmpty()) {
      return withEncoder(best, why);
    }
    return cluster.isStored(substitute)
        ? withEncoder(
            substitute, ChoiceSentence.CHOSE_STORED_ENCODER.with(substitute.key(), best.key()))
        : fromScratch(ChoiceSentence.CHOSE_WITHOUT_WEIGHTS, obstacle.get(), best.key());
  }

  private Recommendation withEncoder(Encoder encoder, Filled why) {
    DatasetCompatibility.checkEncoder(encoder, data::fits);
    List<Filled> sentences = new ArrayList<>(List.of(why, encodingTime(encoder)));
    if (data.hasPictures() && data.pictureSide() < ENOUGH_PIXELS) {
      sentences.add(
          ChoiceSentence.PICTURES_SMALL_FOR_ENCODER.with(
              data.shape().length(1), data.shape().length(0)));
    }
    if (data.hasPictures() && data.isGrey()) {
      sentences.add(ChoiceSentence.CNN_MAY_BE_BETTER.with());
    }
    return new Recommendation(
        ModelType.MLP, data.defaults(encoder), ChoiceSentence.join(sentences));
  }

  /** The sentence gets the model type as its first value. */
  private Recommendation fromScratch(ChoiceSentence why, String... moreValues) {
    ModelType model = ModelSuitability.of(data).get(0).model();
    Object[] values = Stream.concat(Stream.of(model.name()), Stream.of(moreValues)).toArray();
    return new Recommendation(
        model, data.defaults(model), ChoiceSentence.join(List.of(why.with(values))));
  }

  private Filled encodingTime(Encoder encoder) {
    double seconds = encodingSeconds(encoder, cluster.freeWorkers());
    long items = data.view().items();
    return seconds <= 100
        ? ChoiceSentence.ENCODING_SECONDS.with(items, 5 * (int) Math.ceil(seconds / 5))
        : ChoiceSentence.ENCODING_MINUTES.with(items, minutes(seconds));
  }

  private double encodingSeconds(Encoder encoder, int workers) {
    Embedding embedding = data.embedding(ModelType.MLP, data.defaults(encoder)).orElseThrow();
    return embedding.seconds(data.view().items(), workers);
  }

  private static int minutes(double seconds) {
    return (int) Math.round(seconds / 60);
  }
}
