package io.trainyard.node.script;

import io.trainyard.contract.internal.series.SeriesSample;
import io.trainyard.contract.script.ScriptSeries;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the losses among the metrics of a script. A loss has the word "loss" in its name. With
 * a word such as "val" or "eval", it is the validation loss. Of several, the one with the fewest
 * words counts, and of these the first that was logged.
 */
public record LossNames(@Nullable String training, @Nullable String validation) {
  private static final Pattern BETWEEN_WORDS = Pattern.compile("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])");
  private static final Set<String> HELD_OUT =
      Set.of("val", "valid", "validation", "eval", "dev", "test");

  public static LossNames of(Collection<String> names) {
    return new LossNames(find(names, false), find(names, true));
  }

  private static @Nullable String find(Collection<String> names, boolean heldOut) {
    return names.stream()
        .filter(name -> words(name).contains("loss"))
        .filter(name -> words(name).stream().anyMatch(HELD_OUT::contains) == heldOut)
        .min(Comparator.comparingInt(name -> words(name).size()))
        .orElse(null);
  }

  private static List<String> words(String name) {
    return BETWEEN_WORDS.splitAsStream(name).map(word -> word.toLowerCase(Locale.ROOT)).toList();
  }

  public static ScriptSeries series(SeriesSample sample, int max) {
    LossNames losses = of(sample.names());
    return new ScriptSeries(
        sample.sequence(), sample.curves(max), losses.training, losses.validation);
  }
}
