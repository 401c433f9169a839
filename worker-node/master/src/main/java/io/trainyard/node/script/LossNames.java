package io.trainyard.node.script;

import io.trainyard.contract.internal.series.LoggedNames;
import io.trainyard.contract.telemetry.RunSeries;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the losses among the metrics of a script, unless its settings name them.
 * docs/reference/script-findings.md gives examples.
 */
public record LossNames(@Nullable String training, @Nullable String validation) {
  private static final String TRAINING_KEY = "trainyard.loss";
  private static final String VALIDATION_KEY = "trainyard.validation_loss";

  /** What Trainyard measures by itself yields to what the script logs. */
  private static final String AUTOMATIC = "auto/";

  private static final String AUTOMATIC_LOSS = AUTOMATIC + "loss";

  private static final Pattern BETWEEN_WORDS = Pattern.compile("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])");

  /** These say how a loss was logged. Any other word makes it a part, such as "box_loss". */
  private static final Set<String> NEUTRAL =
      Set.of(
          "loss",
          "train",
          "training",
          "total",
          "step",
          "batch",
          "iter",
          "epoch",
          "mean",
          "avg",
          "running");

  /** With these, a metric is only about a loss. */
  private static final Set<String> NO_LOSS =
      Set.of("scale", "scaler", "weight", "coef", "best", "min", "max", "std", "grad", "time");

  /** A setting that names no metric, such as "none", leaves the run without that loss. */
  public static LossNames of(Collection<String> names, Map<String, String> config) {
    return new LossNames(
        choose(names, config.get(TRAINING_KEY), false),
        choose(names, config.get(VALIDATION_KEY), true));
  }

  private static @Nullable String choose(
      Collection<String> names, @Nullable String named, boolean heldOut) {
    if (named != null) {
      return names.contains(named) ? named : null;
    }
    List<String> losses =
        names.stream()
            .filter(name -> !isAutomatic(name))
            .filter(name ->
                words(name).contains("loss") && words(name).stream().noneMatch(NO_LOSS::contains))
            .filter(
                name -> words(name).stream().anyMatch(LoggedNames.HELD_OUT::contains) == heldOut)
            .sorted(
                Comparator.comparing((String name) -> !partOf(name).isEmpty())
                    .thenComparing(name -> words(name).contains("test"))
                    // Lightning's val_loss_step has a value for each batch of a validation.
                    .thenComparing(name -> heldOut && words(name).contains("step"))
                    .thenComparingInt(name -> words(name).size()))
            .toList();
    // Of several parts, such as the two losses of a GAN, none need fall.
    return losses.stream()
        .findFirst()
        .filter(best ->
            partOf(best).isEmpty()
                || losses.stream().map(LossNames::partOf).distinct().count() == 1)
        .orElse(heldOut ? null : onlyAutomaticLoss(names));
  }

  /** Several optimizers can share one loss, which then has the name of the first. */
  private static @Nullable String onlyAutomaticLoss(Collection<String> names) {
    List<String> losses = names.stream().filter(name -> name.startsWith(AUTOMATIC_LOSS)).toList();
    return losses.size() == 1 ? losses.getFirst() : null;
  }

  public static boolean isAutomatic(String name) {
    return name.startsWith(AUTOMATIC);
  }

  private static List<String> partOf(String name) {
    return words(name).stream()
        .filter(word ->
            !word.isEmpty() && !NEUTRAL.contains(word) && !LoggedNames.HELD_OUT.contains(word))
        .toList();
  }

  private static List<String> words(String name) {
    return BETWEEN_WORDS.splitAsStream(name).map(word -> word.toLowerCase(Locale.ROOT)).toList();
  }

  public RunSeries series(long sequence, List<RunSeries.Curve> curves) {
    return new RunSeries(sequence, curves, training, validation);
  }
}
