package io.trainyard.engine.assessment;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.ItemGroups;
import io.trainyard.engine.targets.JudgedAnswer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The held-out answers on which the estimate of a model rests. They are stored, so that a later
 * model can be compared with it item by item.
 */
public record ModelAnswers(ScoreMetric metric, List<Answer> answers) {

  /**
   * The label and the answer are as {@link JudgedAnswer#labelValues} describes.
   *
   * @param position of the item, counted through the splits; -1 if it has been left out since
   */
  public record Answer(int position, int group, List<Double> label, List<Double> answer) {}

  static ModelAnswers of(FinishedTraining training, Evidence evidence) {
    ItemGroups groups = training.job().groups();
    return new ModelAnswers(
        training.job().layout().target().metric(),
        evidence.answers().stream()
            .map(
                one ->
                    new Answer(
                        groups.position(one.position().split(), one.position().index()),
                        training.groupOf(one.position()),
                        one.labelValues(),
                        one.answerValues()))
            .toList());
  }

  /** With the positions and classes of a later version, where -1 stands for what it lacks. */
  public ModelAnswers translated(IntUnaryOperator positions, IntUnaryOperator classes) {
    return new ModelAnswers(
        metric,
        answers.stream()
            .map(
                one ->
                    new Answer(
                        positions.applyAsInt(one.position),
                        one.group,
                        translated(one.label, classes),
                        translated(one.answer, classes)))
            .toList());
  }

  private List<Double> translated(List<Double> values, IntUnaryOperator classes) {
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

  public static ModelAnswers read(byte[] bytes) throws IOException {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
      return Json.read(in.readAllBytes(), ModelAnswers.class);
    }
  }
}
