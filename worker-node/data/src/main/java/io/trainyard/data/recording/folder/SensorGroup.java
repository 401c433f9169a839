package io.trainyard.data.recording.folder;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.heuristics.Shares;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The tables that belong to one recording, judged by their names.
 *
 * @param path of the recording, as if it were one file; without a name for the top of an archive
 * @param sensors by their names
 * @param named how many of the sensors have the name of one
 */
record SensorGroup(
    ArchivePath path, Map<String, ArchivePath> sensors, List<ArchivePath> metadata, long named) {
  /**
   * Groups tables by their folders or, as walk3_acc.csv and walk3_gyro.csv, by their names.
   *
   * @param known whether a file is a sensor of its folder, whatever its name suggests
   */
  static List<SensorGroup> of(Collection<ArchivePath> tables, Predicate<ArchivePath> known) {
    List<SensorGroup> groups = new ArrayList<>();
    byFolder(tables).forEach((folder, files) -> groups.addAll(inFolder(folder, files, known)));
    return groups;
  }

  private static Map<List<String>, List<ArchivePath>> byFolder(Collection<ArchivePath> tables) {
    return tables.stream().collect(groupingBy(SensorNames::folderOf, LinkedHashMap::new, toList()));
  }

  private static List<SensorGroup> inFolder(
      List<String> folder, List<ArchivePath> files, Predicate<ArchivePath> known) {
    Predicate<ArchivePath> named = known.or(SensorNames::isSensor);
    Map<String, Map<String, ArchivePath>> byName = new TreeMap<>();
    for (ArchivePath file : files.stream().filter(known.negate()).toList()) {
      SensorNames.parts(file)
          .ifPresent(parts ->
              byName
                  .computeIfAbsent(parts.recording(), name -> new TreeMap<>())
                  .putIfAbsent(parts.sensor(), file));
    }
    // Beside Gyroscope.csv, a single "Acceleration with g.csv" is one more sensor.
    if (files.stream().anyMatch(named)) {
      byName.values().removeIf(sensors -> sensors.size() == 1);
    }
    boolean alone = byName.size() == 1 && files.stream().noneMatch(named);
    List<SensorGroup> groups = new ArrayList<>();
    byName.forEach((name, sensors) ->
        groups.add(
            new SensorGroup(
                alone ? pathOf(folder) : new ArchivePath(folder, name),
                sensors,
                List.of(),
                sensors.size())));
    Set<ArchivePath> taken =
        byName.values().stream()
            .flatMap(sensors -> sensors.values().stream())
            .collect(Collectors.toSet());
    groups.add(ofFolder(folder, files.stream().filter(f -> !taken.contains(f)).toList(), named));
    return groups;
  }

  private static SensorGroup ofFolder(
      List<String> folder, List<ArchivePath> files, Predicate<ArchivePath> named) {
    Map<String, ArchivePath> sensors = new TreeMap<>();
    files.stream()
        .filter(file -> !SensorNames.isMetadata(file))
        .forEach(file -> sensors.putIfAbsent(SensorNames.of(file), file));
    return new SensorGroup(
        pathOf(folder),
        sensors,
        files.stream().filter(SensorNames::isMetadata).toList(),
        sensors.values().stream().filter(named).count());
  }

  private static ArchivePath pathOf(List<String> folder) {
    int last = folder.size() - 1;
    return last < 0
        ? new ArchivePath(folder, "")
        : new ArchivePath(folder.subList(0, last), folder.get(last));
  }

  /** Returns whether the names leave no doubt that most of the tables are parts of recordings. */
  static boolean areClear(Collection<ArchivePath> tables) {
    long clear =
        of(tables, file -> false).stream()
            .filter(group -> group.named + Math.min(1, group.metadata.size()) > 1)
            .mapToLong(group -> group.named + group.metadata.size())
            .sum();
    return Shares.isMost(clear, tables.size());
  }

  /**
   * Returns whether the folders below the classes all have the same files, as left.csv and
   * right.csv. Numbers, as in trial1.csv, count recordings.
   */
  static boolean arePossible(Collection<ArchivePath> tables) {
    Map<List<String>, List<ArchivePath>> folders = byFolder(tables);
    List<List<String>> names =
        folders.values().stream()
            .map(files -> files.stream().map(SensorNames::of).toList())
            .distinct()
            .toList();
    return names.size() == 1
        && names.get(0).stream()
                .map(name -> name.replaceAll("(?i)^(?!sensor|imu|device)(\\D*)\\d+", "$1"))
                .distinct()
                .count()
            > 1
        && folders.keySet().stream()
                .map(folder -> folder.subList(0, Math.max(0, folder.size() - 1)))
                .distinct()
                .count()
            > 1;
  }
}
