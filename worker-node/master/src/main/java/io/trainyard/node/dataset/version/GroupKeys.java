package io.trainyard.node.dataset.version;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.data.DataKinds;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.item.ItemGroups;
import io.trainyard.data.item.SeedMixer;
import io.trainyard.data.item.Split;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.table.column.IdName;
import io.trainyard.data.table.leak.RepeatedIds;
import io.trainyard.node.dataset.stored.StoredItems;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/**
 * Finds out by which cells, or by which parts of their paths, the items of a stored dataset are
 * grouped. A dataset stores only the numbers of its groups, however they were found, so each
 * candidate is tested against these. Blocking. Used by one thread.
 */
final class GroupKeys {
  private static final int SAMPLED_GROUPS = 5000;
  private static final int SAMPLED_OF_GROUP = 10;
  private static final int MAX_KEYS = 4;
  private static final int FOLDERS = 2;
  private static final int WORDS = 6;

  /** Groups with fewer further items than this share cannot move a score much. */
  private static final double NOTABLE = 0.1;

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Sampled(int group, long[] fields) {}

  /** Counts the items that repeat the key of an earlier one, and those that share its group. */
  private record Repeats(int all, int inGroup) {
    boolean stayInGroups() {
      return all == 0 || Shares.isNearlyAll(inGroup, all);
    }
  }

  private final DatasetManifest manifest;
  private final List<String> columns;
  private final boolean rows;
  private final List<Sampled> sample = new ArrayList<>();
  private final Map<Integer, Sampled> firstOfGroup = new HashMap<>();
  private final List<List<Integer>> keys;

  GroupKeys(StoredItems stored) throws IOException {
    this.manifest = stored.manifest();
    this.columns = manifest.origins() == null ? List.of() : manifest.origins().columns();
    this.rows = !columns.isEmpty() && DataKinds.of(manifest).labelColumn().isPresent();
    ItemGroups groups = stored.groups();
    long step = 1 + manifest.maxFolds() / SAMPLED_GROUPS;
    int[] seen = new int[stored.count()];
    stored.forEachOrigin((at, origin) -> {
      int group = groups.groupOf(Split.TRAINING, at);
      if (SeedMixer.mix(group) % step == 0 && ++seen[group] <= SAMPLED_OF_GROUP) {
        sample.add(new Sampled(group, fields(origin)));
      }
    });
    sample.forEach(item -> firstOfGroup.putIfAbsent(item.group, item));
    this.keys =
        Stream.concat(Stream.of(sharedFields()).filter(this::explainsGroups), ids())
            .limit(MAX_KEYS)
            .toList();
  }

  /** Returns the fields of each key. Items that agree in one key belong together. */
  List<List<Integer>> all() {
    return keys;
  }

  /** Returns 0 if the item has no value in these fields. */
  long valueOf(List<Integer> key, ItemOrigin origin) {
    return valueOf(key, fields(origin));
  }

  boolean explainGroups() {
    return keys.stream().anyMatch(this::explainsGroups);
  }

  /** Returns whether many rows are grouped by a column whose cells the dataset does not have. */
  boolean lackGroupColumn() {
    // Equal texts make groups, too, and are not among the cells.
    boolean texts = manifest.preparation() != null && !manifest.preparation().texts().isEmpty();
    return rows && !texts && furtherItems() > NOTABLE * sample.size() && !explainGroups();
  }

  private int furtherItems() {
    return sample.size() - firstOfGroup.size();
  }

  private boolean explainsGroups(List<Integer> key) {
    Repeats repeats = repeats(key);
    return repeats.inGroup > 0
        && repeats.stayInGroups()
        && Shares.isHalfOrMore(repeats.inGroup, furtherItems());
  }

  /** An id counts even if no stored row repeats it, because a new row may do so. */
  private Stream<List<Integer>> ids() {
    Preparation preparation = manifest.preparation();
    return IntStream.range(0, rows ? columns.size() : 0)
        .filter(at -> preparation != null && preparation.leavesOut(columns.get(at)))
        .mapToObj(List::of)
        .filter(key ->
            explainsGroups(key)
                || (IdName.of(columns.get(key.get(0))) != IdName.OTHER
                    && repeats(key).stayInGroups()));
  }

  /** Returns the fields that differ between groups, but not within them. */
  private List<Integer> sharedFields() {
    int label = DataKinds.of(manifest).labelColumn().map(columns::indexOf).orElse(-1);
    return IntStream.range(0, furtherItems() == 0 ? 0 : sample.get(0).fields.length)
        .filter(at -> at != label)
        .filter(at -> sample.stream().anyMatch(item -> item.fields[at] != sample.get(0).fields[at]))
        .filter(at -> Shares.isNearlyAll(furtherItems() - differing(at), furtherItems()))
        .boxed()
        .toList();
  }

  private long differing(int field) {
    return sample.stream()
        .filter(
            item -> item.fields[field] != firstOfGroup.getOrDefault(item.group, item).fields[field])
        .count();
  }

  private Repeats repeats(List<Integer> key) {
    Map<Long, Integer> groups = new HashMap<>();
    int all = 0;
    int inGroup = 0;
    for (Sampled item : sample) {
      long value = valueOf(key, item.fields);
      Integer first = value == 0 ? null : groups.putIfAbsent(value, item.group);
      all += first == null ? 0 : 1;
      inGroup += first != null && first == item.group ? 1 : 0;
    }
    return new Repeats(all, inGroup);
  }

  private static long valueOf(List<Integer> key, long[] fields) {
    boolean empty = key.stream().allMatch(at -> fields[at] == 0);
    return empty ? 0 : key.stream().mapToLong(at -> fields[at]).reduce(1, SeedMixer::mix);
  }

  /** Hashes the cells; for a file also its innermost folders and the first words of its name. */
  private long[] fields(ItemOrigin origin) {
    Stream<String> fields = padded(origin.cells(), columns.size());
    if (!rows) {
      List<String> folders =
          Arrays.asList(FilenameUtils.getPathNoEndSeparator(origin.file()).split("/"));
      Collections.reverse(folders);
      List<String> words = List.of(FilenameUtils.getBaseName(origin.file()).split("[\\s._-]+"));
      fields = Stream.concat(fields, Stream.concat(padded(folders, FOLDERS), padded(words, WORDS)));
    }
    return fields.mapToLong(RepeatedIds::key).toArray();
  }

  private static Stream<String> padded(List<String> texts, int size) {
    return IntStream.range(0, size).mapToObj(at -> at < texts.size() ? texts.get(at) : "");
  }
}
