package io.trainyard.node.dataset.version;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.node.dataset.stored.VersionErrors;
import io.trainyard.store.blob.Checksums;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The new items of a version. Their numbers and texts wait in a file. Used by one thread. */
final class AddedItems implements Closeable {
  static final int MAX_ITEMS = 100_000;
  private static final double MIN_CHANGING_SHARE = 0.25;

  /**
   * @param group the same for the windows of one recording or sound file
   * @param distinctive whether it is a window that only its recording has, unlike silence or a rest
   * @param start where its bytes are in the file
   * @param relative the position of a stored item whose group and split it joins, or -1
   */
  record Added(
      String label,
      ItemOrigin origin,
      String group,
      String hash,
      boolean distinctive,
      long start,
      int relative) {}

  private final VersionPlan plan;
  private final DatasetManifest manifest;
  private final RandomAccessFile file;
  private final TextSlots texts;
  private final int itemBytes;
  private final List<Added> items = new ArrayList<>();
  private boolean skippedStored;
  private int copies;
  private int copiesWithOtherLabel;
  private int otherWindows;
  private int leftOutBefore;
  private boolean groupsKnown;

  AddedItems(VersionPlan plan, Path scratch) throws IOException {
    this.plan = plan;
    this.manifest = plan.parent().manifest();
    this.texts = TextSlots.of(manifest.preparation());
    this.itemBytes = manifest.itemSize() * manifest.numberFormat().bytes() + texts.bytes();
    this.file = new RandomAccessFile(scratch.resolve("added").toFile(), "rw");
  }

  void add(ItemContent content, String label, ItemOrigin origin, String group, boolean window)
      throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(itemBytes);
    for (float number : content.numbers()) {
      if (manifest.numberFormat() == NumberFormat.FLOAT) {
        bytes.putFloat(number);
      } else {
        bytes.put((byte) Math.round(number * 255));
      }
    }
    texts.write(content.texts(), bytes);
    add(bytes.array(), label, origin, group, window && hasSignal(content.numbers()));
  }

  void add(byte[] bytes, String label, ItemOrigin origin, String group, boolean distinctive)
      throws IOException {
    if (items.size() == MAX_ITEMS) {
      throw VersionErrors.refused("One version can add at most 100,000 items. Add them in parts.");
    }
    String hash = Checksums.sha256(ByteBuffer.wrap(bytes));
    items.add(new Added(label, origin, group, hash, distinctive, file.getFilePointer(), -1));
    file.write(bytes);
  }

  /** Notes an item that the dataset has already: a copy, or else one that corrects it. */
  void skipStored(boolean copy) {
    skippedStored = true;
    copies += copy ? 1 : 0;
  }

  /**
   * Drops what the dataset has, so that a folder or table can be added again when it has grown. A
   * copy in another fold would leak its label.
   *
   * @param leftOut the hashes of the items that were left out, which such a folder still has
   */
  void dropCopies(Supplier<Set<String>> leftOut) {
    Map<String, Set<String>> labels = new HashMap<>();
    items.forEach(item -> labels.put(item.hash(), new HashSet<>()));
    Set<String> stored = new HashSet<>();
    Set<String> settled = new HashSet<>();
    for (int position = 0; !items.isEmpty() && position < plan.parent().count(); position++) {
      String hash = Checksums.sha256(plan.parent().content(position));
      Set<String> known = labels.get(hash);
      if (known != null && plan.keeps(position)) {
        stored.add(hash);
        known.add(plan.label(position));
        if (plan.isConfirmed(position)) {
          settled.add(hash);
        }
      }
    }
    if (skippedStored || !stored.isEmpty()) {
      dropLeftOut(leftOut.get(), stored);
      dropOtherWindows(stored);
    }
    // Equal rows with different labels are normal in a table, unless a person has checked the
    // stored label, or the other one is no class of the dataset: it will have been renamed.
    boolean rows = DataKinds.of(manifest).allowsEqualItems();
    Set<String> classes =
        manifest.labels().stream().map(plan.classes()::renamed).collect(Collectors.toSet());
    List<Added> all = List.copyOf(items);
    items.clear();
    for (Added item : all) {
      Set<String> known = Objects.requireNonNull(labels.get(item.hash()));
      boolean former =
          stored.contains(item.hash()) && !classes.containsAll(plan.texts().classes(item.label()));
      if (known.contains(item.label())) {
        copies++;
      } else if (former || settled.contains(item.hash()) || !(rows || known.isEmpty())) {
        copiesWithOtherLabel++;
      } else {
        known.add(item.label());
        items.add(item);
      }
    }
  }

  private void dropLeftOut(Set<String> leftOut, Set<String> stored) {
    int before = items.size();
    items.removeIf(item -> leftOut.contains(item.hash()) && !stored.contains(item.hash()));
    leftOutBefore = before - items.size();
  }

  /**
   * Predictions cut a sound or a log at other places than the import does, so one stored window has
   * to stand for the others, which would overlap stored ones.
   */
  private void dropOtherWindows(Set<String> stored) {
    Set<String> known =
        items.stream()
            .filter(item -> item.distinctive() && stored.contains(item.hash()))
            .map(Added::group)
            .collect(Collectors.toSet());
    int before = items.size();
    items.removeIf(item -> known.contains(item.group()) && !stored.contains(item.hash()));
    otherWindows = before - items.size();
  }

  /** Returns false for silence or a resting sensor, which are the same in many recordings. */
  static boolean hasSignal(float[] numbers) {
    long changes =
        IntStream.range(1, numbers.length).filter(i -> numbers[i] != numbers[i - 1]).count();
    return changes > MIN_CHANGING_SHARE * numbers.length;
  }

  /** Gives an item another group, and a stored item to join or -1. */
  void regroup(int number, String group, int relative) {
    Added item = items.get(number);
    items.set(
        number,
        new Added(
            item.label, item.origin, group, item.hash, item.distinctive, item.start, relative));
  }

  long related() {
    return items.stream().filter(item -> item.relative() >= 0).count();
  }

  void markGroupsKnown() {
    groupsKnown = true;
  }

  boolean groupsKnown() {
    return groupsKnown;
  }

  int itemBytes() {
    return itemBytes;
  }

  List<Added> all() {
    return items;
  }

  int copies() {
    return copies + copiesWithOtherLabel + otherWindows + leftOutBefore;
  }

  /** Returns notes about the skipped items that are not plain copies, and about related items. */
  List<String> notes() {
    List<String> notes = new ArrayList<>();
    if (copiesWithOtherLabel > 0) {
      notes.add(ImportNote.ADDED_COPIES_DIFFER.sentence(copiesWithOtherLabel));
    }
    if (leftOutBefore > 0) {
      notes.add(ImportNote.ADDED_LEFT_OUT.sentence(leftOutBefore));
    }
    if (otherWindows > 0) {
      notes.add(ImportNote.ADDED_IN_PART.sentence());
    }
    if (related() > 0) {
      long heldOut =
          items.stream()
              .filter(item -> item.relative() >= plan.parent().manifest().training().items())
              .count();
      notes.add(ImportNote.ADDED_RELATED.sentence(related(), heldOut));
    }
    return notes;
  }

  void read(Added item, ByteBuffer into) throws IOException {
    byte[] bytes = new byte[itemBytes];
    file.seek(item.start());
    file.readFully(bytes);
    into.put(bytes);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
