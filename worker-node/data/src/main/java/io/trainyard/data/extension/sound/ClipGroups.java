package io.trainyard.data.extension.sound;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.item.SeedMixer;
import io.trainyard.data.item.Split;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Keeps the pieces of a file, and the clips of a speaker, in one split. */
final class ClipGroups {
  private final List<Clip> clips;
  private final boolean classes;
  private final List<String> speakers;
  private final Map<String, Integer> trainingFiles = new HashMap<>();

  /**
   * @param classes whether each clip has one class
   * @param detects whether speakers are looked for
   */
  ClipGroups(List<Clip> clips, boolean classes, boolean detects) {
    this.clips = clips;
    this.classes = classes;
    this.speakers = detects ? Speakers.of(clips, classes).orElse(List.of()) : List.of();
    clips.stream()
        .filter(clip -> clip.split() == Split.TRAINING)
        .forEach(clip -> trainingFiles.merge(stratum(clip), 1, Integer::sum));
  }

  boolean hasSpeakers() {
    return !speakers.isEmpty();
  }

  /** Returns a key that all pieces of a group have, or 0 if each piece stands alone. */
  long of(int index, boolean cut) {
    Clip clip = clips.get(index);
    if (clip.group() != 0 || (cut && isApart(clip))) {
      return clip.group();
    }
    String speaker = speakers.isEmpty() ? "" : speakers.get(index);
    return speaker.isEmpty()
        ? -1L - index
        : speaker.chars().asLongStream().reduce(1, SeedMixer::mix);
  }

  /** One long recording for each class is a common start, and must be usable. */
  private boolean isApart(Clip clip) {
    return clip.group() == 0
        && clip.split() == Split.TRAINING
        && trainingFiles.getOrDefault(stratum(clip), 0) < Speakers.MIN_GROUPS;
  }

  /** Takes the number of items that each clip was cut into. */
  List<DataWarning> warnings(int[] pieces) {
    Stream<DataWarning> apart =
        IntStream.range(0, pieces.length)
            .filter(i -> pieces[i] > 1 && isApart(clips.get(i)))
            .limit(1)
            .mapToObj(i ->
                DataWarning.of(
                    ImportNote.PIECES_APART,
                    Map.of(),
                    Speakers.MIN_GROUPS,
                    clips.get(i).path().toString()));
    return Stream.concat(hasSpeakers() ? Stream.of(speakerWarning()) : Stream.empty(), apart)
        .toList();
  }

  private String stratum(Clip clip) {
    return classes ? clip.label() : "";
  }

  private DataWarning speakerWarning() {
    Set<String> learned = new HashSet<>();
    List<String> tested = new ArrayList<>();
    for (int i = 0; i < clips.size(); i++) {
      (clips.get(i).split() == Split.TEST ? tested : learned).add(speakers.get(i));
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
