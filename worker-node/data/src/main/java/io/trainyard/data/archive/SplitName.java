package io.trainyard.data.archive;

import io.trainyard.data.item.Split;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Recognises folders that are named after a split, such as train, seg_train or train2017. */
public final class SplitName {
  /** The order matters: a folder such as train_val is for training. */
  private static final Map<Split, Pattern> NAMES =
      new TreeMap<>(
          Map.of(
              Split.TRAINING, word("train(ing|set)?"),
              Split.VALIDATION, word("val(id|idation|set)?"),
              Split.TEST, word("test(ing|set)?")));

  private SplitName() {}

  private static Pattern word(String word) {
    return Pattern.compile("(.*[^a-z])?" + word + "([^a-z].*)?", Pattern.DOTALL);
  }

  public static Optional<Split> of(String folder) {
    String name = folder.toLowerCase(Locale.ROOT);
    return NAMES.entrySet().stream()
        .filter(entry -> entry.getValue().matcher(name).matches())
        .map(Map.Entry::getKey)
        .findFirst();
  }
}
