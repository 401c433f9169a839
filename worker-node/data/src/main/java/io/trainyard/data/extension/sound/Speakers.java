package io.trainyard.data.extension.sound;

import io.trainyard.data.archive.SplitName;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.item.Split;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the speakers that the paths of clips name. */
record Speakers(List<Clip> clips, boolean classes) {
  /** Each class needs a group for each of training, validation and test. */
  static final int MIN_GROUPS = 3;

  private static final int MAX_WORDS = 8;
  private static final double MIN_CLASSES_OF_SPEAKER = 1.5;
  private static final String NO_HASH = "_nohash_";
  private static final Pattern WORDS = Pattern.compile("[\\s._-]+");

  /** Edge Impulse numbers the segments of one recording. */
  private static final Pattern SEGMENT =
      Pattern.compile("(\\.\\w+\\.ingestion-[\\w-]+)?\\.s\\d+\\.\\w+$");

  /** Matches counters such as take2, v3 or B. */
  private static final Pattern COUNTER =
      Pattern.compile(
          "(?i)(take|t|try|rec|recording|clip|sample|audio|sound|file|part|seg|segment|chunk|rep|"
              + "trial|fold|batch|aug|v|version|no|nr|aufnahme)[\\s._-]*\\d*|\\p{L}");

  /**
   * A speaker for each clip, which is "" if its path names none. Empty unless there are enough of
   * them for all splits.
   *
   * @param classes whether each clip has one class
   */
  static Optional<List<String>> of(List<Clip> clips, boolean classes) {
    Speakers paths = new Speakers(clips, classes);
    return paths
        .named(
            clip ->
                clip.path().file().substring(0, Math.max(0, clip.path().file().indexOf(NO_HASH))),
            false)
        .or(() ->
            paths
                .named(clip -> SEGMENT.matcher(clip.path().file()).replaceFirst(""), false)
                .filter(any ->
                    clips.stream().anyMatch(clip -> SEGMENT.matcher(clip.path().file()).find())))
        .or(() -> paths.named(Speakers::folder, false))
        .or(paths::inNames);
  }

  /** The innermost folder that is no class, such as anna in yes/anna/1.wav or anna/yes/1.wav. */
  private static String folder(Clip clip) {
    List<String> folders = clip.path().folders();
    int label = folders.indexOf(clip.label());
    List<String> below = folders.subList(label + 1, folders.size());
    String name =
        (below.isEmpty() ? folders.subList(0, Math.max(0, label)) : below)
            .stream()
                .filter(folder -> SplitName.of(folder).isEmpty())
                .reduce("", (outer, inner) -> inner);
    return COUNTER.matcher(name).matches() ? "" : name;
  }

  /** Where several words of the names vary, it is unknown which of them is the speaker. */
  private Optional<List<String>> inNames() {
    List<Function<Clip, String>> varying = new ArrayList<>();
    for (int position : IntStream.range(0, MAX_WORDS).toArray()) {
      if (clips.stream()
              .map(clip -> word(clip, position))
              .filter(word -> !word.isEmpty())
              .distinct()
              .limit(2)
              .count()
          > 1) {
        varying.add(clip -> word(clip, position));
      }
    }
    return varying.size() == 1 ? named(varying.get(0), true) : Optional.empty();
  }

  /** Numbers are left out: nothing tells those of speakers from those of takes. */
  private static String word(Clip clip, int position) {
    String name = clip.path().file();
    String[] words = WORDS.split(name.substring(0, name.lastIndexOf('.')), -1);
    String word = position < words.length ? words[position] : "";
    boolean other =
        word.chars().noneMatch(Character::isLetter)
            || COUNTER.matcher(word).matches()
            || word.replaceFirst("\\d+$", "").equalsIgnoreCase(clip.label());
    return other ? "" : word;
  }

  /**
   * @param shared whether they must occur in several classes, unlike bark in dog/bark_1.wav
   */
  private Optional<List<String>> named(Function<Clip, String> speaker, boolean shared) {
    List<String> names = clips.stream().map(speaker).toList();
    Map<String, Set<String>> ofClass = new HashMap<>();
    for (int i = 0; i < names.size(); i++) {
      if (clips.get(i).split() == Split.TRAINING && !names.get(i).isEmpty()) {
        ofClass
            .computeIfAbsent(classes ? clips.get(i).label() : "", _ -> new HashSet<>())
            .add(names.get(i));
      }
    }
    boolean enoughForSplits =
        !ofClass.isEmpty() && ofClass.values().stream().allMatch(some -> some.size() >= MIN_GROUPS);
    int named = names.size() - Collections.frequency(names, "");
    boolean recur = new HashSet<>(names).size() < named;
    boolean found =
        enoughForSplits
            && Shares.isNearlyAll(named, names.size())
            && recur
            && (!shared || !classes || spanClasses(ofClass.values()));
    return found ? Optional.of(names) : Optional.empty();
  }

  /** Whether a name occurs in more than one class on average, as speakers do who say all words. */
  private static boolean spanClasses(Collection<Set<String>> namesOfClasses) {
    long different = namesOfClasses.stream().flatMap(Set::stream).distinct().count();
    long inClasses = namesOfClasses.stream().mapToLong(Set::size).sum();
    return inClasses >= MIN_CLASSES_OF_SPEAKER * different;
  }
}
