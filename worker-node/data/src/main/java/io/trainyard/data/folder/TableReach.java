package io.trainyard.data.folder;

import io.trainyard.data.archive.ArchivePath;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Which of the files with one name a table means: day2/labels.csv and day2.csv those in day2. */
final class TableReach {
  private static final int MAX_NAME = 100;

  private final List<String> folders;
  private final Set<String> mentioned;

  /** For each name that a farther file has, too, the nearness of the nearest one. */
  private final Map<String, Integer> contested = new HashMap<>();

  private final int ownNearness;

  /** Farther folders with listed files and no namesakes, such as extra beside train and test. */
  private final Set<List<String>> further = new HashSet<>();

  /** Takes the names that the table lists. */
  TableReach(ArchivePath table, Set<String> names, FileNames files) {
    this.folders = table.folders();
    this.mentioned = mentionedIn(table);

    for (String name : names) {
      var range = files.foldersOf(name).stream().mapToInt(this::nearness).summaryStatistics();
      if (range.getMin() < range.getMax()) {
        contested.put(name, range.getMax());
      }
    }
    this.ownNearness =
        FileNames.areNumberedAnew(contested.size()) ? Collections.max(contested.values()) : 0;
    if (isLocal()) {
      names.stream()
          .filter(files::isDrawn)
          .map(files::foldersOf)
          .filter(places -> places.size() == 1)
          .forEach(further::addAll);
      contested.keySet().forEach(name -> files.foldersOf(name).forEach(further::remove));
    }
  }

  /** Counts the folders of a file that the table lies in, and those that its path mentions. */
  int nearness(List<String> ofFile) {
    int common = 0;
    while (common < Math.min(folders.size(), ofFile.size())
        && folders.get(common).equals(ofFile.get(common))) {
      common++;
    }
    int nearness = common;
    for (String folder : ofFile) {
      nearness += mentioned.contains(folder) ? 1 : 0;
    }
    return nearness;
  }

  /** Returns whether other folders use the same names, so that the table is not about them. */
  boolean isLocal() {
    return ownNearness > 0;
  }

  boolean reaches(List<String> ofFile) {
    return !isLocal() || nearness(ofFile) >= ownNearness || further.contains(ofFile);
  }

  boolean means(String name, List<String> ofFile) {
    return reaches(ofFile) && nearness(ofFile) >= contested.getOrDefault(name, 0);
  }

  /**
   * Returns the table's folders, and each run of words in its name, such as 2026-05-01 in
   * seen_2026-05-01.csv.
   */
  private static Set<String> mentionedIn(ArchivePath table) {
    String name = " " + table.file();
    int[] gaps =
        IntStream.range(0, Math.min(name.length(), MAX_NAME))
            .filter(at -> !Character.isLetterOrDigit(name.charAt(at)))
            .toArray();
    Set<String> names = new HashSet<>(table.folders());
    for (int from : gaps) {
      IntStream.of(gaps)
          .filter(to -> to > from)
          .forEach(to -> names.add(name.substring(from + 1, to)));
    }
    return names;
  }
}
