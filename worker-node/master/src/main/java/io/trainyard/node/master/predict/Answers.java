package io.trainyard.node.master.predict;

import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.model.PredictedTags;
import io.trainyard.data.kind.ItemSink.LabelColumn;
import io.trainyard.data.kind.PreparedItem;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.novelty.NoveltyDetector;
import io.trainyard.engine.tags.MultiLabelTarget;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Turns outputs into predictions. This is the node's list of the kinds of label. */
final class Answers {
  private Answers() {}

  /**
   * The prediction has an error if the answer is not finite.
   *
   * @param boxThreshold null for the model's own
   */
  static ItemPrediction of(
      OpenModel open,
      String name,
      PreparedItem item,
      StoredNetworks.Answer given,
      int top,
      @Nullable Double boxThreshold) {
    float[] answer = given.numbers();
    NoveltyDetector.Novelty judgement = given.judgement();
    ModelProvenance model = open.provenance();
    if (!IntStream.range(0, answer.length).allMatch(i -> Float.isFinite(answer[i]))) {
      return ItemPrediction.ofClass(
          name, List.of(), item.picture(), "Its numbers are too large for the model.");
    }
    Parts parts =
        switch (model.label().kind()) {
          case CLASSES ->
              new Parts(
                  ClassRanking.best(answer, model.labels(), top, open.threshold()),
                  null,
                  null,
                  null);
          case NUMBER ->
              new Parts(
                  List.of(),
                  model.regressionTarget().prediction(answer[0], model.rangeMargin()),
                  null,
                  null);
          case TAGS -> ofTags(model, answer);
          case BOXES ->
              new Parts(
                  List.of(),
                  null,
                  null,
                  DetectedObjects.of(model, answer, item.picture(), boxThreshold));
        };
    return new ItemPrediction(
        name,
        parts.classes(),
        item.picture(),
        null,
        parts.number(),
        judgement == null ? null : judgement.unfamiliar(),
        judgement == null ? null : judgement.cells(),
        item.notes(judgement != null && judgement.unfamiliar()),
        parts.tags(),
        parts.objects());
  }

  /** Returns what compares the answers with the labels of a table; null if no cell can hold one. */
  static @Nullable Agreement agreement(ModelProvenance model, LabelColumn column) {
    LabelType label = model.label();
    return switch (label.kind()) {
      case CLASSES, NUMBER -> new ClassAgreement(model.labels(), column);
      case TAGS -> new TagAgreement(label.names(), label.separator(), column);
      case BOXES -> null;
    };
  }

  private static Parts ofTags(ModelProvenance model, float[] answer) {
    PredictedTags tags = MultiLabelTarget.prediction(answer, model.labels(), model.calibration());
    return new Parts(ClassRanking.ofTags(answer, model.labels(), tags), null, tags, null);
  }

  /** The fields of a prediction that depend on the kind of label. */
  private record Parts(
      List<ClassProbability> classes,
      @Nullable PredictedNumber number,
      @Nullable PredictedTags tags,
      @Nullable PredictedObjects objects) {}
}
