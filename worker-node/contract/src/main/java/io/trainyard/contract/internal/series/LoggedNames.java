package io.trainyard.contract.internal.series;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the names of a script's metrics as words: "val/top1Accuracy" has val, top1 and accuracy.
 */
public final class LoggedNames {
  private static final Pattern BETWEEN_WORDS =
      Pattern.compile("[^\\p{L}\\p{N}]+|(?<=[\\p{Ll}\\p{N}])(?=\\p{Lu})");
  public static final Set<String> HELD_OUT =
      Set.of("val", "valid", "validation", "eval", "evaluation", "dev", "test", "testing");
  private static final Set<String> TRAINING = Set.of("train", "training");

  /** Lightning logs a metric twice, with these endings. */
  private static final Set<String> INTERVALS = Set.of("step", "epoch");

  private static final Set<String> ACCURACIES = Set.of("accuracy", "acc");
  private static final Set<String> SCORES =
      Set.of(
          "f1 auc auroc map iou miou dice bleu rouge r2 psnr ssim precision recall reward score"
              .split(" "));

  private static final Set<String> COSTS =
      Set.of(
          "error",
          "err",
          "mae",
          "mse",
          "rmse",
          "perplexity",
          "ppl",
          "nll",
          "wer",
          "cer",
          "fid",
          "merror",
          "mape",
          "smape",
          "msle",
          "rmsle",
          "crossentropy",
          "bpc");

  private LoggedNames() {}

  public static List<String> words(String name) {
    return BETWEEN_WORDS
        .splitAsStream(name)
        .filter(word -> !word.isEmpty())
        .map(word -> word.toLowerCase(Locale.ROOT))
        .toList();
  }

  /** Whether it is measured on items that the script does not train on. */
  public static boolean isHeldOut(String name) {
    return words(name).stream().anyMatch(HELD_OUT::contains);
  }

  /** Whether the name is that of a loss or an error. Other metrics count as better when higher. */
  public static boolean lowerIsBetter(String name) {
    List<String> words = words(name);
    return Collections.indexOfSubList(words, List.of("cross", "entropy")) >= 0
        || words.stream()
            .anyMatch(
                word -> COSTS.contains(word) || (word.endsWith("loss") && !word.equals("gloss")));
  }

  /** What is measured: "loss" for both "train/loss" and "val_loss_epoch". */
  public static String quantity(String name) {
    List<String> rest =
        words(name).stream()
            .filter(word -> !HELD_OUT.contains(word) && !TRAINING.contains(word))
            .toList();
    boolean interval = rest.size() > 1 && INTERVALS.contains(rest.getLast());
    return rest.isEmpty()
        ? name
        : String.join(" ", rest.subList(0, rest.size() - (interval ? 1 : 0)));
  }

  /** Returns null without any. */
  public static @Nullable String validationAccuracy(Collection<String> names) {
    return heldOut(names, ACCURACIES).orElse(null);
  }

  /** Whether it says how good a model is, unlike a duration or a speed. */
  public static boolean isQuality(String name) {
    return lowerIsBetter(name)
        || words(name).stream()
            .anyMatch(word -> ACCURACIES.contains(word) || SCORES.contains(word));
  }

  /** The held-out metric that says best how good a model is. */
  public static Optional<String> main(Collection<String> names) {
    return Stream.of(ACCURACIES, SCORES, Set.of("loss"), COSTS)
        .flatMap(quantities -> heldOut(names, quantities).stream())
        .findFirst();
  }

  /**
   * Of several with one of these words, validation comes before test, and then the fewest words.
   */
  public static Optional<String> heldOut(Collection<String> names, Set<String> quantities) {
    return names.stream()
        // Lists ask this for each run, and splitting all their names would take most of the time.
        .filter(name -> quantities.stream().anyMatch(name.toLowerCase(Locale.ROOT)::contains))
        .filter(name -> words(name).stream().anyMatch(quantities::contains) && isHeldOut(name))
        .min(
            Comparator.comparing((String name) -> words(name).contains("test"))
                .thenComparingInt(name -> words(name).size()));
  }
}
