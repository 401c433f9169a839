package io.trainyard.cli.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.client.ModelsClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.label.ModelFeature;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.model.Threshold;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.ThresholdCurve;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** {@code trainyard model threshold}: shows or stores the threshold of a model with two classes. */
@Command(name = "threshold", mixinStandardHelpOptions = true)
public final class ModelThresholdCommand extends ClusterCommand {
  @Parameters(index = "0", paramLabel = "MODEL", descriptionKey = "reference.model")
  private String model = "";

  @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", descriptionKey = "value")
  private @Nullable Double value;

  /**
   * The answer in JSON.
   *
   * @param positive the class whose precision and recall {@code figures} has
   * @param figures of the nearest threshold that was measured; null if the model has no curve
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Answer(
      String runId,
      double threshold,
      String thresholdClass,
      @Nullable String positive,
      ThresholdCurve.@Nullable Point figures) {}

  public ModelThresholdCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    Threshold wanted = value == null ? null : new Threshold(value);
    ModelsClient models = context.client().models();
    ModelView found = ModelLookup.find(context.client(), model);
    Assessment assessment = models.assessment(found.runId(), 0, 0);
    ModelFeature.STORED_THRESHOLD.require(LabelType.kindOf(found.testScore().metric()));
    if (assessment.classes().size() != 2) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST, "Only a model of two classes has a threshold.");
    }
    ModelView now = wanted == null ? found : models.setThreshold(found.runId(), wanted.threshold());
    print(now.runId(), Objects.requireNonNullElse(now.threshold(), Threshold.EVEN), assessment);
    return ExitCode.OK;
  }

  private void print(String runId, double threshold, Assessment assessment) {
    TerminalOutput output = context.terminal();
    ThresholdCurve curve = assessment.curve();
    String second = assessment.classes().get(1).name();
    if (curve == null || curve.points().isEmpty()) {
      String text =
          "The model answers \"%s\" from a probability of %s on. It has no figures for other thresholds."
              .formatted(Words.safe(second), QuantityFormat.number(threshold));
      output.printSentences(json, new Answer(runId, threshold, second, null, null), List.of(text));
      return;
    }
    Answer answer =
        new Answer(runId, threshold, second, curve.positive(), curve.nearest(threshold));
    output.printSentences(json, answer, List.of(Words.safe(curve.sentence(threshold))));
    if (!json && value == null) {
      output.print("");
      output.print(choices(assessment, curve, threshold));
    }
  }

  /** Lists round thresholds, the stored one, and some around the one proposed for a rare class. */
  private static Table choices(Assessment assessment, ThresholdCurve curve, double stored) {
    Estimate estimate = assessment.estimate();
    Double proposed =
        estimate == null || estimate.rare() == null ? null : estimate.rare().threshold();
    DoubleStream near =
        proposed == null
            ? DoubleStream.empty()
            : DoubleStream.of(0.5, 1, 2)
                .map(times -> proposed < 0.5 ? times * proposed : 1 - times * (1 - proposed));
    Table table =
        new Table(">THRESHOLD", ">PRECISION", ">RECALL", ">ACCURACY", ">FOUND", ">FALSE POSITIVES");
    DoubleStream.concat(
            near, DoubleStream.of(0.05, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 0.95, stored))
        .sorted()
        .mapToObj(curve::nearest)
        .distinct()
        .forEach(point ->
            table.row(
                new DecimalFormat("0.00####", DecimalFormatSymbols.getInstance(Locale.ROOT))
                    .format(point.threshold()),
                point.givesPositive() ? Words.percent(point.precision(), 1) : "-",
                Words.percent(point.recall(), 1),
                Words.percent(point.accuracy(), 1),
                QuantityFormat.count(point.found(assessment.classes())),
                QuantityFormat.count(point.falseAlarms(assessment.classes()))));
    return table;
  }
}
