package io.trainyard.node.master.predict;

import io.trainyard.contract.internal.label.BoxSet;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.label.OneClass;
import io.trainyard.contract.internal.label.OneNumber;
import io.trainyard.contract.internal.label.TagSet;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictedTags;
import io.trainyard.data.kind.PreparedItem;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.novelty.NoveltyDetector;
import io.trainyard.engine.tags.MultiLabelTarget;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Turns what a network answers into predictions. */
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
      return new ItemPrediction(
          name, List.of(), item.picture(), "Its numbers are too large for the model.");
    }
    LabelType label = model.label();
    PredictedTags tags =
        label instanceof TagSet
            ? MultiLabelTarget.prediction(answer, model.labels(), model.calibration())
            : null;
    return new ItemPrediction(
        name,
        tags != null
            ? ClassRanking.ofTags(answer, model.labels(), tags)
            : label instanceof OneClass
                ? ClassRanking.best(answer, model.labels(), top, open.threshold())
                : List.of(),
        item.picture(),
        null,
        label instanceof OneNumber
            ? model.regressionTarget().prediction(answer[0], model.rangeMargin())
            : null,
        judgement == null ? null : judgement.unfamiliar(),
        judgement == null ? null : judgement.cells(),
        item.notes(judgement != null && judgement.unfamiliar()),
        tags,
        label instanceof BoxSet
            ? DetectedObjects.of(model, answer, item.picture(), boxThreshold)
            : null);
  }
}
