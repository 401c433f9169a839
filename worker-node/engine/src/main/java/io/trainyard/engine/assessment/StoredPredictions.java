package io.trainyard.engine.assessment;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.ItemGroups;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.train.TrainingJob;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The held-out predictions on which the estimate of a model is based. They are stored as JSON under
 * these names, so that a later model can be compared with it item by item.
 */
public record StoredPredictions(ScoreMetric metric, List<Entry> answers) {

  /**
   * The prediction for one item.
   *
   * @param position the position of the item, counted through all splits; -1 if it was removed
   *     since
   * @param label the label, as {@link ScoredPrediction#labelValues} gives it
   * @param answer the prediction in the same form; for the mAP50, the outputs
   * @param judged the prediction with its probabilities, which thresholds need; present only for
   *     two classes, and since 0.5.0
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Entry(
      int position,
      int group,
      List<Double> label,
      List<Double> answer,
      ScoredPrediction.@Nullable ClassPrediction judged) {}

  public static StoredPredictions of(TrainingJob job, List<ScoredPrediction> judged) {
    ScoreMetric metric = job.layout().target().metric();
    boolean twoClasses = metric == ScoreMetric.ACCURACY && job.layout().target().classCount() == 2;
    ItemGroups groups = job.groups();
    return new StoredPredictions(
        metric,
        judged.stream()
            .map(answer ->
                new Entry(
                    groups.position(answer.position().split(), answer.position().index()),
                    groups.groupOf(answer.position().split(), answer.position().index()),
                    answer.labelValues(),
                    answer.predictedValues(),
                    twoClasses ? (ScoredPrediction.ClassPrediction) answer : null))
            .toList());
  }

  StoredPredictions sharedWith(StoredPredictions other) {
    Set<Integer> positions =
        other.answers.stream().map(Entry::position).collect(Collectors.toSet());
    return new StoredPredictions(
        metric, answers.stream().filter(answer -> positions.contains(answer.position)).toList());
  }

  /** Treats one class as a tag, so that the score is the F1 of that class. */
  StoredPredictions ofClass(int index) {
    UnaryOperator<List<Double>> onlyThisClass =
        classes -> classes.stream().filter(label -> label == index).toList();
    return new StoredPredictions(
        ScoreMetric.F1,
        answers.stream()
            .map(answer ->
                new Entry(
                    answer.position,
                    answer.group,
                    onlyThisClass.apply(answer.label),
                    onlyThisClass.apply(answer.answer),
                    null))
            .toList());
  }

  /**
   * Maps positions and classes to those of a later version of the dataset, or to -1 if it lacks
   * them.
   */
  public StoredPredictions remapped(IntUnaryOperator positions, IntUnaryOperator classes) {
    return new StoredPredictions(
        metric,
        answers.stream()
            .map(answer ->
                new Entry(
                    positions.applyAsInt(answer.position),
                    answer.group,
                    remapped(answer.label, classes),
                    remapped(answer.answer, classes),
                    null))
            .toList());
  }

  private List<Double> remapped(List<Double> values, IntUnaryOperator classes) {
    return metric.isShare()
        ? values.stream()
            .map(old -> (double) classes.applyAsInt(old.intValue()))
            .distinct()
            .sorted()
            .toList()
        : values;
  }

  /** Returns gzipped JSON. The same predictions always give the same bytes. */
  public byte[] bytes() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(Json.bytes(this));
    }
    return bytes.toByteArray();
  }

  public static StoredPredictions read(byte[] bytes) throws IOException {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
      return Json.read(in.readAllBytes(), StoredPredictions.class);
    }
  }
}
