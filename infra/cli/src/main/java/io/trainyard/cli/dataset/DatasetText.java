package io.trainyard.cli.dataset;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.VersionChanges;
import io.trainyard.contract.dataset.VersionInfo;
import io.trainyard.contract.internal.kind.DatasetKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

public final class DatasetText {
  private DatasetText() {}

  public static List<String> stored(StoreAnswer answer) {
    String name = Words.safe(answer.name());
    String first =
        answer.status().equals("present")
            ? name + " is there already with the id " + answer.id() + "."
            : name + " is stored with the id " + answer.id() + ".";
    String otherName = answer.otherName();
    if (otherName != null) {
      first += " Its other name " + Words.safe(otherName) + " works, too.";
    }
    String second =
        "%s items in %s, %s uncompressed, %s stored, %s; source: %s; time: %s."
            .formatted(
                QuantityFormat.count(answer.items()),
                QuantityFormat.count(answer.chunks(), "chunk"),
                QuantityFormat.bytes(answer.rawBytes()),
                QuantityFormat.bytes(answer.storedBytes()),
                copies(answer.copies()),
                Words.safe(answer.source()),
                QuantityFormat.seconds(answer.seconds()));
    return answer.synthetic()
        ? List.of(first, second, "These are SYNTHETIC digits, not MNIST.")
        : List.of(first, second);
  }

  /** Returns a text such as {@code 2 corrected, 10 added (more cats)}. */
  static String changes(DatasetView dataset) {
    VersionInfo version = dataset.version();
    if (version == null) {
      return "the first version";
    }
    VersionChanges changes = version.changes();
    Stream<String> counts =
        Stream.of(
                Map.entry("corrected", changes.corrected()),
                Map.entry("confirmed", changes.confirmed()),
                Map.entry("left out", changes.leftOut()),
                Map.entry("added", changes.added()),
                Map.entry("skipped as present", changes.copies()))
            .filter(count -> count.getValue() > 0)
            .map(count -> QuantityFormat.count(count.getValue()) + " " + count.getKey());
    Stream<String> renamed =
        changes.classes().entrySet().stream()
            .map(entry -> entry.getKey() + " is now " + entry.getValue());
    return Stream.concat(counts, renamed).collect(Collectors.joining(", "))
        + (changes.note() == null ? "" : " (" + changes.note() + ")");
  }

  /** All names of a dataset, such as {@code iris, flowers}. */
  static String names(DatasetView dataset) {
    return String.join(", ", dataset.allNames());
  }

  /**
   * What an item consists of.
   *
   * @param columns those of a table that are used for training. One can give thousands of numbers
   */
  static String item(String kind, List<Integer> shape, @Nullable Integer columns) {
    String numbers = shape.stream().map(String::valueOf).collect(Collectors.joining(" x "));
    return columns == null
        ? DatasetKind.named(kind).describeItem(shape).orElse(numbers + " numbers")
        : QuantityFormat.count(columns, "column") + " to learn from";
  }

  /** Returns empty if the items of this kind are the user's own. */
  static Optional<String> examples(String kind, long items) {
    return DatasetKind.named(kind).makesExamples()
        ? Optional.of(
            QuantityFormat.count(items) + " examples for the network, made from the history")
        : Optional.empty();
  }

  /** The word before a sentence of an import. */
  static String labelOf(String sentence) {
    return ImportNote.onlyInforms(sentence) ? "note" : "warning";
  }

  static String learnedAsText(List<String> columns) {
    return (columns.size() == 1 ? "column %s is" : "columns %s are")
            .formatted(String.join(", ", columns))
        + " learned from as text";
  }

  static String copies(int copies) {
    return copies == 1 ? "one copy" : copies + " copies";
  }
}
