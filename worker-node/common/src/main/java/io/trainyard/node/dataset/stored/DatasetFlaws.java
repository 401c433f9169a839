package io.trainyard.node.dataset.stored;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.score.Caveat;
import io.trainyard.engine.assessment.KnownLeaks;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads from the warnings of a dataset what the verdicts of its models must allow for. */
public record DatasetFlaws(boolean synthetic, List<String> warnings) {
  /** Up to this fraction of leaked items lowers an error by at most the same fraction. */
  private static final double HARMLESS = 0.01;

  /** Clean data has some near copies by chance, and so do official test sets such as CIFAR's. */
  private static final double HARMLESS_NEAR_COPIES = 0.05;

  public long rowsWithoutNumber() {
    return NoteCodes.find(Set.of(ImportNote.ROWS_WITHOUT_NUMBER), warnings).stream()
        .mapToLong(note -> (Long) note.values().get(1))
        .sum();
  }

  public KnownLeaks leaks() {
    return new KnownLeaks(inTestSet(), synthetic ? Caveat.SYNTHETIC : everywhere());
  }

  private @Nullable Caveat inTestSet() {
    if (exceeds(HARMLESS, ImportNote.EQUAL_ITEMS_TESTED)
        || exceeds(HARMLESS_NEAR_COPIES, ImportNote.NEAR_COPIES_TESTED)) {
      return Caveat.LEARNED_ITEMS;
    }
    return exceeds(
            HARMLESS, ImportNote.IDS_TESTED, ImportNote.SPEAKERS_TESTED, ImportNote.PERSONS_TESTED)
        ? Caveat.LEARNED_INDIVIDUALS
        : null;
  }

  private @Nullable Caveat everywhere() {
    if (exceeds(HARMLESS, ImportNote.EQUAL_ITEMS_APART, ImportNote.FEW_DIFFERENT_ITEMS)
        || exceeds(HARMLESS_NEAR_COPIES, ImportNote.NEAR_COPIES_APART)
        || has(ImportNote.PIECES_APART)) {
      return Caveat.LEARNED_ITEMS;
    }
    if (has(ImportNote.IDS_APART)) {
      return Caveat.LEARNED_INDIVIDUALS;
    }
    return has(ImportNote.ORDERED_IN_TIME) ? Caveat.MIXED_PERIODS : null;
  }

  private boolean has(ImportNote note) {
    return !NoteCodes.find(Set.of(note), warnings).isEmpty();
  }

  /** These notes begin with how many of how many items they concern. */
  private boolean exceeds(double share, ImportNote... notes) {
    return NoteCodes.find(Set.of(notes), warnings).stream()
        .anyMatch(note -> (Long) note.values().get(0) > share * (Long) note.values().get(1));
  }
}
