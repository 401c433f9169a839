package io.trainyard.desktop.shared.change;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.internal.label.LabelType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The labels that a dataset's items can have.
 *
 * @param stored the classes or tags of the dataset; none if the label is a number
 */
record LabelSet(List<String> stored, boolean tags) {

  static LabelSet of(DatasetView dataset) {
    LabelType label = LabelType.of(dataset);
    return new LabelSet(label.names(), label.kind().isList());
  }

  boolean numbers() {
    return stored.isEmpty();
  }

  /** The classes or tags of a label. */
  List<String> parts(String label) {
    return tags
        ? Stream.of(label.split(Pattern.quote(TagLabel.JOINER), -1))
            .map(String::strip)
            .filter(tag -> !tag.isEmpty())
            .toList()
        : List.of(label);
  }

  String map(String label, UnaryOperator<String> change) {
    return String.join(TagLabel.JOINER, parts(label).stream().map(change).distinct().toList());
  }

  /** The label after the user has picked a class, or a tag, which is then given or taken away. */
  String picked(String label, String name) {
    List<String> now = new ArrayList<>(tags ? parts(label) : List.of());
    if (!now.remove(name)) {
      now.add(name);
    }
    return String.join(TagLabel.JOINER, now);
  }

  /** The classes by the digits that give them. Classes that are digits keep their own. */
  Map<String, String> byDigit(Draft draft) {
    List<String> names = names(draft);
    boolean digits = names.stream().anyMatch(name -> name.matches("\\d"));
    Map<String, String> keys = new TreeMap<>();
    for (int at = 0; at < names.size(); at++) {
      keys.put(digits ? names.get(at) : String.valueOf(at + 1), names.get(at));
    }
    keys.keySet().removeIf(key -> !key.matches("\\d"));
    return keys;
  }

  /** The classes or tags with their new names, then those that the user has made up. */
  List<String> names(Draft draft) {
    Stream<String> given =
        draft.decisions().values().stream()
            .filter(decision -> !numbers() && decision.action() == Decision.Action.LABEL)
            .flatMap(decision -> Stream.ofNullable(decision.label()))
            .flatMap(label -> parts(label).stream());
    return Stream.concat(stored.stream().map(draft::nameOf), given).distinct().toList();
  }

  /** Applies the change from {@code before} to {@code after} to a label. Other tags stay. */
  String changedAlike(String label, String before, String after) {
    Stream<String> kept =
        parts(label).stream()
            .filter(tag -> parts(after).contains(tag) || !parts(before).contains(tag));
    Stream<String> gained = parts(after).stream().filter(tag -> !parts(before).contains(tag));
    return tags
        ? String.join(TagLabel.JOINER, Stream.concat(kept, gained).distinct().toList())
        : after;
  }
}
