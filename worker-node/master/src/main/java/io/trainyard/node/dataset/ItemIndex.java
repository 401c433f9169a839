package io.trainyard.node.dataset;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.score.AssessedItem.Place;
import io.trainyard.data.item.Split;
import io.trainyard.node.dataset.loading.SplitChunks;
import io.trainyard.node.dataset.stored.StoredItems;
import io.trainyard.node.dataset.stored.VersionChain;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the items of a stored dataset by their labels and texts. An item is named by its position,
 * which counts through the three splits. Blocking. Used by one thread at a time.
 */
public final class ItemIndex {
  private final StoredItems items;

  public ItemIndex(VersionChain dataset) {
    this.items = new StoredItems(dataset.manifest(), dataset.blobs());
  }

  /**
   * Returns the items that match; null matches all. Throws INVALID_REQUEST for an unknown class.
   */
  public BitSet find(@Nullable String label, @Nullable String text) throws IOException {
    BitSet found = new BitSet();
    if (text == null) {
      found.set(0, items.count());
    } else {
      addWithText(
          Pattern.compile(
                  text.strip(), Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE)
              .asPredicate(),
          found);
    }
    if (label != null) {
      requireClass("label", label);
      int wanted = items.manifest().labels().indexOf(label);
      for (int at = found.nextSetBit(0); at >= 0; at = found.nextSetBit(at + 1)) {
        found.set(at, items.countsFor(at, wanted));
      }
    }
    return found;
  }

  public void requireClass(String field, String name) {
    List<String> classes = items.manifest().labels();
    if (!classes.contains(name)) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST,
          field,
          "The dataset has no class \"%s\", but %s."
              .formatted(Words.printable(name), Words.some(classes, 8)));
    }
  }

  private void addWithText(Predicate<String> wanted, BitSet found) throws IOException {
    items.forEachOrigin((at, origin) ->
        found.set(at, wanted.test(origin.file()) || origin.cells().stream().anyMatch(wanted)));
    // An origin has only the beginning of a text.
    if (items.count() > 0 && !items.texts(0).isEmpty()) {
      IntStream.range(0, items.count())
          .filter(at -> items.texts(at).stream().anyMatch(wanted))
          .forEach(found::set);
    }
  }

  /** Returns -1 if the dataset has no such place, which an imported model can name. */
  public int position(Place place) {
    return Stream.of(Split.values())
        .filter(split -> split.name().equalsIgnoreCase(place.split()))
        .filter(split ->
            place.index() >= 0
                && place.index() < SplitChunks.of(items.manifest(), split).split().items())
        .mapToInt(split -> items.history().position(split, place.index()))
        .findFirst()
        .orElse(-1);
  }

  public Place place(int position) {
    Split split = items.splitOf(position);
    return new Place(
        split.name().toLowerCase(Locale.ROOT),
        position - (long) items.history().position(split, 0),
        null);
  }

  public String label(int position) {
    return LabelType.of(items.manifest()).shorten(items.label(position));
  }

  /** Formats a prediction, which is given as the indices of its class or tags, or a number. */
  public String text(List<Double> answer, List<Double> label) {
    return LabelType.of(items.manifest()).answerText(answer, label);
  }
}
