package io.trainyard.data.recording;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.SplitKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.split.DuplicateItems;
import io.trainyard.data.split.Groups;
import io.trainyard.data.split.SplitChoice;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.StagedGroups;
import io.trainyard.data.staging.StagedPool;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Splits recordings so that those of one person, windows of one block, and equal ones stay
 * together. Not thread-safe.
 */
final class RecordingGroups {
  private static final int MIN_GROUPS = 3;

  private final Map<Split, List<Member>> members = new TreeMap<>();
  private final Map<String, Long> persons = new LinkedHashMap<>();
  private long block;
  private int items;

  /** The person is 0 if none is known. */
  private record Member(long block, long person) {}

  /** The following recordings do not overlap with the earlier ones. */
  void nextBlock() {
    block++;
  }

  void add(Track.Place place) {
    if (++items > SplitChoice.MAX_COMPARED) {
      throw DatasetErrors.invalidFile(
          "There are more than the limit of %d recordings. For a log, choose a longer stride (--stride)."
              .formatted(SplitChoice.MAX_COMPARED));
    }
    long person =
        place.person().isEmpty()
            ? 0
            : persons.computeIfAbsent(place.person(), _ -> -1L - persons.size());
    members.computeIfAbsent(place.split(), _ -> new ArrayList<>()).add(new Member(block, person));
  }

  /**
   * Throws INVALID_DATASET if there are too few groups for the splits.
   *
   * @param columns the names of the cells in the origins
   */
  Arrangement arrange(ItemStaging staging, SplitChoice choice, List<String> columns)
      throws IOException {
    StagedPool pool = choice.pool();
    List<Member> all = members.values().stream().flatMap(List::stream).toList();
    boolean byPerson = persons.size() > 1;
    int[] related =
        Groups.byKey(
            all.stream()
                .mapToLong(
                    member -> byPerson && member.person() != 0 ? member.person() : member.block())
                .toArray());
    List<DataWarning> warnings = new ArrayList<>(byPerson ? personWarnings(pool, all) : List.of());
    int[] groups =
        DuplicateItems.find(choice.pool(), "").joinedWith(related, choice.holdOut(), warnings);
    boolean byTime = choice.holdOut().kind() == SplitKind.TIME;
    SplitAssignment splits = byTime ? choice.byTime(groups) : choice.atRandom(groups);
    if (byTime) {
      warnings.add(DataWarning.of(ImportNote.SPLIT_BY_ORDER, Map.of()));
    }
    Optional<StagedGroups> kept = Optional.empty();
    if (byTime || !Groups.areSingle(groups)) {
      check(pool, groups, splits, byPerson).ifPresent(warnings::add);
      kept = Optional.of(staging.keep(groups, byTime));
    }
    return new Arrangement(splits, kept, pool.origins(), columns, warnings);
  }

  private List<DataWarning> personWarnings(StagedPool pool, List<Member> all) {
    Set<Long> learned = new HashSet<>();
    all.subList(0, pool.firstTest()).forEach(member -> learned.add(member.person()));
    long known =
        all.subList(pool.firstTest(), all.size()).stream()
            .filter(member -> member.person() != 0 && learned.contains(member.person()))
            .count();
    if (known > 0) {
      return List.of(
          DataWarning.of(
              ImportNote.PERSONS_TESTED, Map.of(), known, all.size() - pool.firstTest()));
    }
    String example = Words.printable(persons.keySet().iterator().next());
    return List.of(
        DataWarning.of(
            ImportNote.PERSONS_GROUPED,
            Map.of("group", UploadOptions.NO_GROUP),
            persons.size(),
            example));
  }

  private static Optional<DataWarning> check(
      StagedPool pool, int[] groups, SplitAssignment splits, boolean byPerson) {
    int needed = pool.hasTest() ? MIN_GROUPS - 1 : MIN_GROUPS;
    if (Groups.count(groups, pool.unsplit()) < needed
        || (!pool.hasTest() && splits.size(Split.TEST) == 0)) {
      throw DatasetErrors.invalidOption(
          byPerson ? "group" : "window",
          byPerson
              ? "The recordings are of too few persons for training, validation and test data. Add others, or let the splits share persons (--group none)."
              : "Too few recordings differ and do not overlap for training, validation and test data. Add others, or choose shorter windows (--window).");
    }
    return pool.numberLabel() ? Optional.empty() : pool.balance(splits).checkSplit();
  }
}
