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
 * The held-out answers on which the estimate of a model rests. They are stored, so that a later
 * model can be compared with it item by item.
 */
public record StoredPredictions(ScoreMetric metric, List<Entry> answers) {

  /**
   * The label and the answer are as {@link ScoredPrediction#labelValues} describes.
   *
   * @param position of the item, counted through the splits; -1 if it has been left out since
   * @param judged with its probabilities, for thresholds; only for two classes, and from 0.5.0 on
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Entry(
      int position,
      int group,
      List<Double> label,
      List<Double> answer,
      ScoredPrediction.@Nullable ClassPrediction judged) {
    public Entry(int position, int group, List<Double> label, List<Double> answer) {
      this(position, group, label, answer, null);
    }
  }

  static StoredPredictions of(TrainingJob job, List<ScoredPrediction> judged) {
    boolean twoClasses = job.layout().target().classCount() == 2;
    ItemGroups groups = job.groups();
    return new StoredPredictions(
        job.layout().target().metric(),
        judged.stream()
            .map(
                answer ->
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

  /** As if one class were a tag, so that their score is its F1. */
  StoredPredictions ofClass(int index) {
    UnaryOperator<List<Double>> onlyThisClass =
        classes -> classes.stream().filter(label -> label == index).toList();
    return new StoredPredictions(
        ScoreMetric.F1,
        answers.stream()
            .map(
                answer ->
                    new Entry(
                        answer.position,
                        answer.group,
                        onlyThisClass.apply(answer.label),
                        onlyThisClass.apply(answer.answer)))
            .toList());
  }

  /** With the positions and classes of a later version, where -1 stands for what it lacks. */
  public StoredPredictions remapped(IntUnaryOperator positions, IntUnaryOperator classes) {
    return new StoredPredictions(
        metric,
        answers.stream()
            .map(
                answer ->
                    new Entry(
                        positions.applyAsInt(answer.position),
                        answer.group,
                        remapped(answer.label, classes),
                        remapped(answer.answer, classes)))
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

  /** The same answers always give the same bytes. */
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
