package io.trainyard.desktop.shared.change;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.VersionChanges;
import io.trainyard.contract.dataset.VersionInfo;
import io.trainyard.desktop.text.Translations;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes changes to a dataset in words. Thread-safe. */
record ChangeTexts(Translations texts) {

  /** What a version has changed. */
  String of(DatasetView dataset) {
    VersionInfo version = dataset.version();
    return version == null ? texts.get("change.first") : of(version.changes());
  }

  String of(VersionChanges changes) {
    return Stream.of(
            count("change.count.corrected", changes.corrected()),
            count("change.count.confirmed", changes.confirmed()),
            count("change.count.leftOut", changes.leftOut()),
            count("change.count.added", changes.added()),
            count("change.count.copies", changes.copies()),
            changes.classes().entrySet().stream()
                .map(name -> name.getKey() + " → " + name.getValue()),
            Stream.ofNullable(changes.note()))
        .flatMap(Function.identity())
        .collect(Collectors.joining(" · "));
  }

  private Stream<String> count(String key, int count) {
    return count == 0 ? Stream.empty() : Stream.of(texts.get(key, count));
  }

  String of(Decision decision) {
    String label = decision.label();
    boolean stored = decision.subject().stored();
    return switch (decision.action()) {
      case CONFIRM -> texts.get("change.state.confirmed");
      case LEAVE_OUT -> texts.get("change.state.leftOut");
      case LABEL, SAVED ->
          label == null
              ? texts.get("change.state.ownLabels")
              : texts.get(stored ? "change.state.corrected" : "change.state.added", label(label));
    };
  }

  /** Returns the text of a label, which is empty only for an item without tags. */
  String label(String text) {
    return text.isEmpty() ? texts.get("result.item.noTags") : text;
  }

  /**
   * Names the keys that decide about an item: the digits, and others by the keys of their texts.
   */
  String keys(Map<String, String> byDigit, Stream<String> others) {
    Stream<String> digits =
        byDigit.entrySet().stream()
            .map(key ->
                key.getKey()
                    + (key.getKey().equals(key.getValue()) ? "" : "\u00a0" + key.getValue()));
    return texts.get(
        "change.keys",
        Stream.concat(others.map(texts::get), digits).collect(Collectors.joining(" · ")));
  }
}
