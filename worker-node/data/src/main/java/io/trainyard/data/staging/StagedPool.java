package io.trainyard.data.staging;

import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.origin.OriginFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The staged items of an upload under one numbering: first those that are still to be split, then a
 * given validation set, then a given test set. Thread-safe.
 *
 * @param parts the items of these three
 * @param origins the origins of each part
 * @param tags those of each item, if they are the label; all items are then of one class
 */
public record StagedPool(
    List<StagedItems> parts, List<OriginFile> origins, List<String> classes, @Nullable Tags tags) {

  private static final List<Split> SPLITS = List.of(Split.values());

  @FunctionalInterface
  public interface Tags {
    Set<String> of(Split split, int item);
  }

  /** The items that are still to be split. */
  public StagedItems training() {
    return parts.get(0);
  }

  public Optional<StagedItems> validation() {
    return hasValidation() ? Optional.of(parts.get(1)) : Optional.empty();
  }

  public Optional<StagedItems> test() {
    return hasTest() ? Optional.of(parts.get(2)) : Optional.empty();
  }

  public boolean numberLabel() {
    return training().numberLabel();
  }

  /** Returns empty for other labels. */
  public Set<String> tagsOf(int item) {
    return tags == null ? Set.of() : tags.of(SPLITS.get(partOf(item)), indexOf(item));
  }

  public int size() {
    return Math.addExact(firstTest(), items(2));
  }

  public int unsplit() {
    return items(0);
  }

  public boolean hasValidation() {
    return items(1) > 0;
  }

  public boolean hasTest() {
    return items(2) > 0;
  }

  public int firstTest() {
    return Math.addExact(items(0), items(1));
  }

  public int label(int item) {
    return parts.get(partOf(item)).label(indexOf(item));
  }

  /** The label if it is a number, or else the class. */
  public double labelValue(int item) throws IOException {
    return parts.get(partOf(item)).labelValue(indexOf(item));
  }

  public ByteBuffer buffer() {
    return ByteBuffer.allocate(parts.get(0).itemBytes());
  }

  /** Makes a {@link #buffer} hold an item without its label. */
  public void readInputs(int item, ByteBuffer into) throws IOException {
    parts.get(partOf(item)).read(indexOf(item), into.clear());
    into.flip().limit(into.limit() - (numberLabel() ? Double.BYTES : 0));
  }

  public ItemOrigin origin(int item) throws IOException {
    return origins.get(partOf(item)).get(indexOf(item));
  }

  /** The number of items of each class if the items are split like this. */
  public ClassCounts balance(SplitAssignment splits) {
    long[] training = new long[classes.size()];
    long[] test = new long[classes.size()];
    for (int item = 0; item < size(); item++) {
      boolean tested = item < unsplit() ? splits.splitOf(item) == Split.TEST : item >= firstTest();
      (tested ? test : training)[label(item)]++;
    }
    return ClassCounts.of(classes, training, test);
  }

  private int items(int part) {
    return (int) parts.get(part).items();
  }

  private int partOf(int item) {
    return item < unsplit() ? 0 : item < firstTest() ? 1 : 2;
  }

  private int indexOf(int item) {
    return item < unsplit() ? item : item < firstTest() ? item - unsplit() : item - firstTest();
  }
}
