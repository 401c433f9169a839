package io.trainyard.engine.assessment;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.Score;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words an improvement in English, from its fields alone. */
public final class ImprovementWords {
  private static final Map<String, String> WORDS =
      Map.ofEntries(
          Map.entry(Improvement.BETTER, "It helped"),
          Map.entry(Improvement.WORSE, "It got worse"),
          Map.entry(Improvement.WITHIN_NOISE, "No clear difference"),
          Map.entry(
              Improvement.NO_EARLIER_MODEL,
              "there is no model of an earlier version of its dataset."),
          Map.entry(
              Improvement.OTHER_DATASET,
              "the other model is not of this dataset or of an earlier version that is still stored."),
          Map.entry(
              Improvement.NO_ANSWERS,
              "one of the models has no stored answers, because it was imported, forecasts, or comes from an older Trainyard."),
          Map.entry(
              Improvement.FEW_SHARED_ITEMS,
              "the two models were tested on too few of the same items."),
          Map.entry(
              Improvement.ONLY_MISTAKES,
              "The changes were mostly to the earlier model's mistakes, which flatters both figures."),
          Map.entry(Improvement.CLASSES_MERGED, "Merged classes count as one for both models."),
          Map.entry(
              Improvement.CLASSES_ADDED,
              "Only the new model knows the new classes, and added items are not compared."),
          Map.entry(Improvement.OTHER_SETTINGS, "The settings of the two runs differ."),
          Map.entry(
              Improvement.GROUPS_UNKNOWN,
              "Added items that belong with old ones, such as those of one person, would flatter the new model."));

  private ImprovementWords() {}

  /** The answer if two models cannot be compared, for the reason with this code. */
  public static Improvement unknown(String sinceRunId, long sharedItems, String caveat) {
    return new Improvement(
        Improvement.UNKNOWN,
        sinceRunId,
        sharedItems,
        null,
        null,
        null,
        null,
        0,
        0,
        List.of(caveat),
        "Whether it helped is unknown: " + WORDS.get(caveat));
  }

  static Improvement addTo(Improvement it) {
    String sentence =
        Stream.concat(
                Stream.of(WORDS.get(it.outcome()) + ": " + figures(it)),
                it.caveats().stream().map(code -> WORDS.getOrDefault(code, code)))
            .collect(Collectors.joining(" "));
    return new Improvement(
        it.outcome(),
        it.sinceRunId(),
        it.sharedItems(),
        it.before(),
        it.after(),
        it.low(),
        it.high(),
        it.fixed(),
        it.broken(),
        it.caveats(),
        sentence);
  }

  private static String figures(Improvement it) {
    Score after = Objects.requireNonNull(it.after());
    String form =
        switch (after.metric()) {
          case ACCURACY ->
              "%s right, before %s, on the %,d items that both were tested on (%,d fixed, %,d newly wrong).";
          case F1 ->
              "an F1 of %s, before %s, on the %,d items that both were tested on (%,d better, %,d worse).";
          default ->
              "off by %s, before %s, on the %,d items that both were tested on (%,d closer, %,d farther).";
        };
    return String.format(
        Locale.ROOT,
        form,
        text(after, it),
        text(Objects.requireNonNull(it.before()), it),
        it.sharedItems(),
        it.fixed(),
        it.broken());
  }

  private static String text(Score score, Improvement it) {
    return score.metric().isShare()
        ? Words.percent(score.value(), it.sharedItems())
        : Words.amount(score.value());
  }
}
