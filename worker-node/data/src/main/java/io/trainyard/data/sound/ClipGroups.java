package io.trainyard.data.sound;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.split.EqualItems;
import io.trainyard.data.split.Groups;
import io.trainyard.data.split.SplitChoice;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.DatasetCheck;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ItemStaging.DestinationSplit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/** Splits so that the pieces of a file, the clips of a speaker, and copies stay together. */
final class ClipGroups {
  private final List<Clip> clips;
  private final boolean classes;
  private final List<String> speakers;
  private final List<DataWarning> warnings = new ArrayList<>();

  /**
   * @param classes whether each clip has one class
   */
  ClipGroups(List<Clip> clips, boolean classes, UploadOptions options) {
    this.clips = clips;
    this.classes = classes;
    this.speakers =
        UploadOptions.NO_GROUP.equals(options.group())
            ? List.of()
            : Speakers.of(clips, classes).orElse(List.of());
  }

  boolean hasSpeakers() {
    return !speakers.isEmpty();
  }

  /**
   * @param pieces how many items each clip has given
   * @param columns the names of the cells in the origins
   */
  Arrangement arrange(ItemStaging staging, SplitChoice choice, int[] pieces, List<String> columns)
      throws IOException {
    if (!speakers.isEmpty()) {
      warnings.add(speakerWarning());
    }
    int[] groups = EqualItems.joinedWith(choice, Groups.byKey(keys(pieces)), warnings);
    SplitAssignment splits = choice.atRandom(groups);
    boolean single = Groups.count(groups, groups.length) == groups.length;
    if (!single && classes) {
      DatasetCheck.checkSplit(choice.pool().balance(splits)).ifPresent(warnings::add);
    }
    return new Arrangement(
        splits,
        single ? Optional.empty() : Optional.of(staging.keep(groups, false)),
        choice.pool().origins(),
        columns,
        warnings);
  }

  /** One for each item, in the order of the splits. */
  private long[] keys(int[] pieces) {
    Map<String, Integer> files = new HashMap<>();
    clips.stream()
        .filter(clip -> clip.split() == DestinationSplit.TRAINING)
        .forEach(clip -> files.merge(stratum(clip), 1, Integer::sum));
    Map<String, Long> ofSpeaker = new HashMap<>();
    LongStream.Builder keys = LongStream.builder();
    List<Clip> parted = new ArrayList<>();
    for (DestinationSplit split : DestinationSplit.values()) {
      for (int i = 0; i < pieces.length; i++) {
        Clip clip = clips.get(i);
        if (clip.split() != split) {
          continue;
        }
        long own = (long) i << Integer.SIZE;
        String speaker = speakers.isEmpty() ? "" : speakers.get(i);
        long key = speaker.isEmpty() ? own : ofSpeaker.computeIfAbsent(speaker, unused -> own);
        // One long recording for each class is a common start, and must be usable.
        boolean apart =
            split == DestinationSplit.TRAINING
                && pieces[i] > 1
                && files.getOrDefault(stratum(clip), 0) < Speakers.MIN_GROUPS;
        LongStream.range(0, pieces[i]).forEach(piece -> keys.add(apart ? own + piece : key));
        if (apart) {
          parted.add(clip);
        }
      }
    }
    if (!parted.isEmpty()) {
      warnings.add(
          DataWarning.of(
              ImportNote.PIECES_APART,
              Map.of(),
              Speakers.MIN_GROUPS,
              parted.get(0).path().toString()));
    }
    return keys.build().toArray();
  }

  private String stratum(Clip clip) {
    return classes ? clip.label() : "";
  }

  private DataWarning speakerWarning() {
    Set<String> learned = new HashSet<>();
    List<String> tested = new ArrayList<>();
    for (int i = 0; i < clips.size(); i++) {
      (clips.get(i).split() == DestinationSplit.TEST ? tested : learned).add(speakers.get(i));
    }
    learned.remove("");
    long known = tested.stream().filter(learned::contains).count();
    if (known > 0) {
      return DataWarning.of(ImportNote.SPEAKERS_TESTED, Map.of(), known, tested.size());
    }
    List<String> named = speakers.stream().filter(name -> !name.isEmpty()).distinct().toList();
    return DataWarning.of(
        ImportNote.SPEAKERS_GROUPED,
        Map.of("group", UploadOptions.NO_GROUP),
        named.size(),
        Words.printable(named.get(0)));
  }
}
