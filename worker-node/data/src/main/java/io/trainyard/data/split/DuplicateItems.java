package io.trainyard.data.split;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.SplitKind;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.item.SeedMixer;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.StagedPool;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * The items of an upload that the network cannot tell apart, and the warnings about them.
 *
 * @param groups as {@link Groups} describes them
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record DuplicateItems(StagedPool pool, int[] groups, String table) {
  private static final int MIN_GROUPS = 6;
  private static final int MIN_GROUPS_OF_CLASS = 3;

  /**
   * Reads each item once. Among two million items, the chance that two different ones get the same
   * hash is one in ten million; they would only stay in one split.
   *
   * @param table the file of the rows whose origins name none
   */
  public static DuplicateItems find(StagedPool pool, String table) throws IOException {
    long[] hashes = new long[pool.size()];
    ByteBuffer item = pool.buffer();
    for (int i = 0; i < hashes.length; i++) {
      pool.readInputs(i, item);
      while (item.hasRemaining()) {
        long part = item.remaining() >= Long.BYTES ? item.getLong() : item.get();
        hashes[i] = SeedMixer.mix(hashes[i] ^ part);
      }
    }
    return new DuplicateItems(pool, Groups.byKey(hashes), table);
  }

  /** Joins groups of related items that have equal ones, and adds the warnings about those. */
  public int[] joinedWith(int[] related, HoldOut holdOut, List<DataWarning> warnings)
      throws IOException {

    ImportNote copies = noteFor(holdOut);
    warnings.addAll(warnings(copies, items -> 0));
    if (copies != ImportNote.EQUAL_ITEMS) {
      return related;
    }
    return Groups.areSingle(related)
        ? Groups.joined(related, groups)
        : Groups.joinedUnlessChained(related, groups);
  }

  /** Returns whether enough items differ that all splits can have their own. */
  public boolean canStayTogether() {
    int different = Groups.count(groups, pool.unsplit());
    int needed = Math.max(MIN_GROUPS, MIN_GROUPS_OF_CLASS * pool.classes().size());
    return different >= needed
        || (Shares.isMost(different, pool.unsplit()) && different > pool.classes().size());
  }

  /**
   * Warns of copies, of equal items in different classes and of test items that are trained on.
   *
   * @param copies the note for copies outside of a given test set
   * @param harmless for a number of items, how many of them may be copies without a warning
   */
  public List<DataWarning> warnings(ImportNote copies, IntUnaryOperator harmless)
      throws IOException {
    int test = pool.firstTest();
    List<DataWarning> warnings = new ArrayList<>();
    warning(copies, 0, test, item -> groups[item] != item, harmless).ifPresent(warnings::add);
    IntPredicate otherClass =
        item ->
            groups[item] != item
                && (pool.label(groups[item]) != pool.label(item)
                    || !pool.tagsOf(groups[item]).equals(pool.tagsOf(item)));
    warning(ImportNote.EQUAL_ITEMS_OTHER_CLASS, 0, pool.size(), otherClass, harmless)
        .ifPresent(warnings::add);
    warning(ImportNote.EQUAL_ITEMS_TESTED, test, pool.size(), item -> groups[item] < test, harmless)
        .ifPresent(warnings::add);
    return warnings;
  }

  public ImportNote noteFor(HoldOut holdOut) {
    if (!canStayTogether()) {
      return ImportNote.FEW_DIFFERENT_ITEMS;
    }
    return holdOut.kind() == SplitKind.RANDOM
        ? ImportNote.EQUAL_ITEMS_APART
        : ImportNote.EQUAL_ITEMS;
  }

  /** Counts the concerned items of a range, and names the first with the first of its group. */
  public Optional<DataWarning> warning(
      ImportNote note, int from, int to, IntPredicate concerned, IntUnaryOperator harmless)
      throws IOException {
    long count = IntStream.range(from, to).filter(concerned).count();
    if (count <= harmless.applyAsInt(to - from)) {
      return Optional.empty();
    }
    int example = IntStream.range(from, to).filter(concerned).findFirst().orElseThrow();
    return Optional.of(
        DataWarning.of(
            note, options(note), count, to - from, place(groups[example]), place(example)));
  }

  private static Map<String, String> options(ImportNote note) {
    return switch (note) {
      case EQUAL_ITEMS, NEAR_COPIES -> Map.of("split", SplitKind.RANDOM.word());
      case EQUAL_ITEMS_APART, NEAR_COPIES_APART -> Map.of("split", "");
      default -> Map.of();
    };
  }

  private String place(int item) throws IOException {
    ItemOrigin origin = pool.origin(item);
    String file = Words.safe(origin.file().isEmpty() ? table : origin.file());
    return origin.line() == 0 ? file : file + ":" + origin.line();
  }
}
