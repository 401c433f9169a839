package io.trainyard.contract.run;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.ModelView;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names runs for which users have chosen no name, such as {@code mnist-cnn-20}. */
public final class RunNames {
  /** Leaves space for the model type and the number in a name of 80 characters. */
  private static final int MAX_STEM = 64;

  private static final Pattern NUMBERED = Pattern.compile("(.*)-(\\d{1,6})");

  /** Also leaves space for the number of a trial. */
  private static final int MAX_SEARCH_STEM = 48;

  private static final Pattern OF_SEARCH = Pattern.compile(".*-search-\\d{1,6}( \\d+)?");

  private static final String DETECTOR = "detector";
  private static final String PRETRAINED = "pretrained";

  private RunNames() {}

  /** The next name for a search, such as {@code titanic-search-2}; its trials add their numbers. */
  public static String ofSearch(String dataset, Stream<String> names) {
    return next(
        dataset.substring(0, Math.min(MAX_SEARCH_STEM, dataset.length())) + "-search", 1, names);
  }

  /** Returns whether {@link #ofSearch} may have made this name of a search or a trial. */
  public static boolean isOfSearch(String name) {
    return OF_SEARCH.matcher(name).matches();
  }

  /** Returns whether {@link #next} may have made this name for the run of a script. */
  public static boolean isOfScript(String name) {
    Matcher numbered = NUMBERED.matcher(name);
    return numbered.matches() && numbered.group(1).endsWith("-" + ScriptRunSpec.KIND);
  }

  /**
   * The next name for a dataset and a {@link #kind} of model.
   *
   * @param names the names of all runs
   */
  public static String next(String dataset, String kind, Stream<String> names) {
    return next(shorten(dataset) + "-" + kind, 1, names);
  }

  /** The word for a model in names. The model type says little about one with an encoder. */
  public static String kind(ModelType model, boolean encoder, LabelKind label) {
    return label.hasBoxes()
        ? DETECTOR
        : encoder ? PRETRAINED : model.name().toLowerCase(Locale.ROOT);
  }

  /** The word for a finished model. */
  public static String kind(ModelView model) {
    return kind(
        model.model(),
        Encoder.of(model.hyperparameters()).isPresent(),
        LabelType.kindOf(model.testScore().metric()));
  }

  /** The name for a copy of a run, such as {@code baseline-2}. */
  public static String ofClone(String original, Stream<String> names) {
    Matcher numbered = NUMBERED.matcher(original);
    return next(shorten(numbered.matches() ? numbered.group(1) : original), 2, names);
  }

  /** Returns whether {@link #next} may have made this name for a run of this type. */
  public static boolean isGenerated(String name, ModelType model) {
    Matcher numbered = NUMBERED.matcher(name);
    return isOfSearch(name)
        || (numbered.matches()
            && Stream.of(kind(model, false, LabelKind.CLASSES), PRETRAINED, DETECTOR)
                .anyMatch(kind -> numbered.group(1).endsWith("-" + kind)));
  }

  private static String shorten(String stem) {
    return stem.length() <= MAX_STEM ? stem : stem.substring(0, MAX_STEM);
  }

  private static String next(String stem, int first, Stream<String> names) {
    int free =
        names
            .filter(name -> name.startsWith(stem))
            .map(NUMBERED::matcher)
            .filter(name -> name.matches() && name.group(1).equals(stem))
            .mapToInt(name -> Integer.parseInt(name.group(2)) + 1)
            .max()
            .orElse(first);
    return stem + "-" + Math.max(first, free);
  }
}
