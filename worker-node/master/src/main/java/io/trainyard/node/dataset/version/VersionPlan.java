package io.trainyard.node.dataset.version;

import static io.trainyard.node.dataset.stored.VersionErrors.invalid;

import io.trainyard.contract.dataset.Correction;
import io.trainyard.contract.dataset.VersionChanges;
import io.trainyard.node.dataset.stored.StoredItems;
import io.trainyard.node.dataset.stored.VersionErrors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a request does to the items of the parent. Its corrections name items of the base, which is
 * the parent or an earlier version. Used by one thread.
 */
final class VersionPlan {
  private final StoredItems base;
  private final StoredItems parent;
  private final ClassChanges classes;
  private final LabelTexts texts;
  private final Map<Integer, String> corrected = new HashMap<>();
  private final BitSet confirmed = new BitSet();
  private final BitSet leftOut = new BitSet();

  /** Throws VERSION_CONFLICT if the parent has other changes to the same items or classes. */
  VersionPlan(
      StoredItems base, StoredItems parent, ClassChanges classes, List<Correction> corrections)
      throws IOException {
    this.base = base;
    this.parent = parent;
    this.classes = classes;
    this.texts = LabelTexts.of(parent.manifest());
    List<String> conflicts = new ArrayList<>(classes.conflicts());
    wishes(corrections)
        .forEach((position, label) -> {
          if (!apply(position, label.orElse(null))) {
            conflicts.add(base.place(position));
          }
        });
    if (!conflicts.isEmpty()) {
      throw VersionErrors.changedTwice(conflicts);
    }
  }

  /** Returns the label that each item of the base is to have; empty to leave it out. */
  private Map<Integer, Optional<String>> wishes(List<Correction> corrections) throws IOException {
    CorrectedItems finder = new CorrectedItems(base, corrections);
    // The items are sorted, so that each chunk is read once.
    Map<Integer, List<Correction>> byItem = new TreeMap<>();
    for (Correction correction : corrections) {
      finder
          .positions(correction)
          .forEach(at -> byItem.computeIfAbsent(at, key -> new ArrayList<>()).add(correction));
    }
    Map<Integer, Optional<String>> wishes = new TreeMap<>();
    byItem.forEach((position, all) -> {
      if (all.stream().map(correction -> wish(correction, position)).distinct().count() > 1) {
        throw invalid(
            "corrections",
            "There are different corrections for %s.",
            CorrectedItems.name(all.get(0)));
      }
      wishes.put(position, wish(all.get(0), position));
    });
    return wishes;
  }

  private Optional<String> wish(Correction one, int position) {
    String name = CorrectedItems.name(one);
    return switch (one.action()) {
      case Correction.LEAVE_OUT -> Optional.empty();
      case Correction.CONFIRM -> Optional.of(texts.confirmed(carried(position), classes::renamed));
      case Correction.LABEL -> Optional.of(given(one.label(), name));
      default ->
          throw invalid(
              "corrections",
              "The action for %s must be label, confirm or leaveOut, not \"%s\".",
              name,
              one.action());
    };
  }

  /** Returns false if that would undo what somebody did after the base. */
  private boolean apply(int inBase, @Nullable String label) {
    int at = parent.history().positionOf(base.history().idAt(inBase));
    if (at < 0) {
      return label == null;
    }
    if (label(at).equals(label)) {
      confirmed.set(at, !parent.history().confirmedAt(at));
      return true;
    }
    if (label == null) {
      leftOut.set(at);
    } else {
      corrected.put(at, label);
    }
    return parent.label(at).equals(carried(inBase))
        && parent.history().confirmedAt(at) == base.history().confirmedAt(inBase);
  }

  /** Returns an item's label in the new version, and the one that its user saw in the base. */
  Stream<String> knownLabels(int position) {
    int inBase = inBase(position);
    return inBase < 0
        ? Stream.of(label(position))
        : Stream.of(label(position), texts.renamed(carried(inBase), classes::renamed));
  }

  /** Corrects an item of the parent. Throws VERSION_CONFLICT if it has changed after the base. */
  void replace(int position, String label, String name) {
    if (corrected.containsKey(position)) {
      throw invalid("additions", "There are different corrections for %s.", name);
    }
    if (inBase(position) < 0 || !apply(inBase(position), label)) {
      throw VersionErrors.changedTwice(List.of(name));
    }
  }

  private int inBase(int position) {
    return base.history().positionOf(parent.history().idAt(position));
  }

  private String carried(int inBase) {
    return texts.renamed(base.label(inBase), classes::carried);
  }

  /** Returns the label that a person wrote for an item, as the new version has it. */
  String given(@Nullable String written, String item) {
    if (written == null) {
      throw invalid("label", "Give a label for %s.", item);
    }
    return texts.renamed(texts.parse(written, item), classes::given);
  }

  /** Returns the label that an item of the parent has in the new version. */
  String label(int position) {
    String own = corrected.get(position);
    if (own != null) {
      return own;
    }
    return classes.renames().isEmpty()
        ? parent.label(position)
        : texts.renamed(parent.label(position), classes::renamed);
  }

  boolean keeps(int position) {
    return !leftOut.get(position);
  }

  boolean isConfirmed(int position) {
    return confirmed.get(position)
        || corrected.containsKey(position)
        || parent.history().confirmedAt(position);
  }

  StoredItems parent() {
    return parent;
  }

  LabelTexts texts() {
    return texts;
  }

  ClassChanges classes() {
    return classes;
  }

  VersionChanges changes(int added, int copies, @Nullable String note) {
    return new VersionChanges(
        corrected.size(),
        confirmed.cardinality(),
        leftOut.cardinality(),
        added,
        copies,
        classes.renames(),
        note);
  }
}
