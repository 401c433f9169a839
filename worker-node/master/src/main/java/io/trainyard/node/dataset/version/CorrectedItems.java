package io.trainyard.node.dataset.version;

import static io.trainyard.node.dataset.stored.VersionErrors.invalid;

import io.trainyard.contract.dataset.Correction;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.Split;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.node.dataset.loading.SplitChunks;
import io.trainyard.node.dataset.stored.StoredItems;
import java.io.IOException;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the items that corrections name. Reads the origins at most once. Used by one thread. */
final class CorrectedItems {
  private static final String FIELD = "corrections";

  private record Found(int position, String file, long line) {}

  private final StoredItems items;

  /** The origins that the corrections can mean, by file name and line; each may be left open. */
  private final Map<String, List<Found>> candidates = new HashMap<>();

  private boolean hasUnnamedTable;

  CorrectedItems(StoredItems items, List<Correction> corrections) throws IOException {
    this.items = items;
    corrections.stream()
        .filter(correction -> correction.index() == null)
        .forEach(correction ->
            candidates.put(key(path(correction.file()), correction.line()), new ArrayList<>()));
    if (!candidates.isEmpty()) {
      items.forEachOrigin(this::note);
    }
  }

  private void note(int position, ItemOrigin origin) {
    Found found = new Found(position, path(origin.file()), origin.line());
    hasUnnamedTable |= found.file().isEmpty() && found.line() > 0;
    Stream.of(key(found.file(), found.line()), key(found.file(), null), key("", found.line()))
        .distinct()
        .map(candidates::get)
        .filter(Objects::nonNull)
        .forEach(list -> list.add(found));
  }

  /** Finds one item, or all pieces of a sound file. Throws INVALID_REQUEST if that is ambiguous. */
  List<Integer> positions(Correction correction) {
    if (correction.index() != null) {
      return List.of(at(correction.split(), correction.index()));
    }
    String file = path(correction.file());
    if (items.manifest().origins() == null || (file.isEmpty() && correction.line() == null)) {
      throw invalid(
          FIELD,
          "Name each item by split and index%s.",
          items.manifest().origins() == null
              ? ": this dataset does not know its files"
              : ", or by its file or line");
    }
    List<Found> found =
        best(candidates.getOrDefault(key(file, correction.line()), List.of()), file);
    if (found.isEmpty()) {
      throw invalid(
          FIELD,
          "This version has no item from %s.%s",
          name(correction),
          hasUnnamedTable && !file.isEmpty()
              ? " Name rows of the first table by their line only."
              : "");
    }
    if (found.size() > 1 && !arePieces(found)) {
      throw invalid(
          FIELD,
          "%d items are from %s, such as %s and %s. Give the whole path and the line, or split and index.",
          found.size(),
          name(correction),
          shown(found.get(0)),
          shown(found.get(1)));
    }
    return found.stream().map(Found::position).toList();
  }

  /** Names the item of a correction for an error message. */
  static String name(Correction correction) {
    if (correction.index() != null) {
      return correction.split() + ":" + correction.index();
    }
    return shown(
        new Found(0, path(correction.file()), Objects.requireNonNullElse(correction.line(), 0L)));
  }

  /** Prefers the same path, then one that ends with the given one, then one that it ends with. */
  private List<Found> best(List<Found> all, String file) {
    if (file.isEmpty()) {
      // Otherwise a row that was left out could be taken for the same line of an added table.
      return all.stream().filter(match -> match.file().isEmpty() || !hasUnnamedTable).toList();
    }
    return Stream.<Predicate<String>>of(
            file::equals, path -> path.endsWith("/" + file), path -> file.endsWith("/" + path))
        .map(fits -> all.stream().filter(match -> fits.test(match.file())).toList())
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private boolean arePieces(List<Found> found) {
    return DataKinds.of(items.manifest()).cutsFilesIntoPieces()
        && found.stream().allMatch(match -> match.file().equals(found.get(0).file()));
  }

  private int at(@Nullable String name, long index) {
    Split split =
        Stream.of(Split.values())
            .filter(candidate -> candidate.name().equalsIgnoreCase(name))
            .findFirst()
            .orElseThrow(
                () -> invalid(FIELD, "An index needs its split: training, validation or test."));
    long size = SplitChunks.of(items.manifest(), split).split().items();
    if (index < 0 || index >= size) {
      throw invalid(
          FIELD,
          "The split %s has %d items, counted from 0, so there is no item %d.",
          String.valueOf(name),
          size,
          index);
    }
    return items.history().position(split, index);
  }

  private static String shown(Found found) {
    return found.line() == 0 ? found.file() : (found.file() + " line " + found.line()).strip();
  }

  private static String key(String path, @Nullable Long line) {
    return path.substring(path.lastIndexOf('/') + 1) + "/" + line;
  }

  private static String path(@Nullable String file) {
    String path = file == null ? "" : file.strip().replace('\\', '/');
    return Normalizer.normalize(
        path.startsWith("./") ? path.substring(2) : path, Normalizer.Form.NFC);
  }
}
