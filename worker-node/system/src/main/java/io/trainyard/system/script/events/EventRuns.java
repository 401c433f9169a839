package io.trainyard.system.script.events;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.trainyard.contract.internal.series.LoggedNames;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Finds the event files below a folder, and which of their folders make up one training. */
public final class EventRuns {
  private final Map<Path, EventFolder> writers = new TreeMap<>();
  private final Map<Path, List<EventFolder>> children = new TreeMap<>();

  private EventRuns() {}

  /** TensorBoard's own rule. */
  public static boolean isEventFile(Path file) {
    return name(file).contains("tfevents") && !name(file).endsWith(".profile-empty");
  }

  /**
   * Reads a folder, or one event file. Runs without any data are left out.
   *
   * @param progress receives the size of each event
   * @param notices receives a sentence for each file or folder that cannot be used
   */
  public static List<EventRun> find(Path root, LongConsumer progress, Consumer<String> notices)
      throws IOException {
    EventRuns found = new EventRuns();
    files(root.toAbsolutePath().normalize(), notices).stream()
        // A name begins with the time at which its file was created.
        .sorted(Comparator.comparing(EventFile::path))
        .collect(groupingBy(file -> parent(file.path()), TreeMap::new, toList()))
        .forEach((path, files) ->
            found.add(
                new EventFolder(
                    path, files, event -> progress.accept(EventFile.recordBytes(event)))));
    List<EventRun> runs = new ArrayList<>();
    found.writers.values().stream()
        .collect(groupingBy(found::runFolder, TreeMap::new, toList()))
        .forEach((folder, parts) -> {
          if (parts.stream().anyMatch(EventFolder::hasData)) {
            runs.add(new EventRun(folder, parts));
          } else {
            parts.forEach(part -> part.read(event -> {}, notices));
          }
        });
    return runs;
  }

  private void add(EventFolder writer) {
    writers.put(writer.path(), writer);
    children.computeIfAbsent(parent(writer.path()), any -> new ArrayList<>()).add(writer);
  }

  private Path runFolder(EventFolder writer) {
    for (Path above = writer.path().getParent(); above != null; above = above.getParent()) {
      if (writers.containsKey(above) && writer.isCurveOf(above)) {
        return runFolder(Objects.requireNonNull(writers.get(above)));
      }
    }
    Path parent = parent(writer.path());
    return isOnlyResult(writer, parent) || isSplit(writer, parent) ? parent : writer.path();
  }

  /** Several calls of {@code add_hparams} are the trials of a search, and so runs of their own. */
  private boolean isOnlyResult(EventFolder writer, Path parent) {
    return writer.isResult()
        && writers.containsKey(parent)
        && below(parent).stream().filter(EventFolder::isResult).limit(2).count() == 1;
  }

  /** Keras writes "train" and "validation". Alone, such a name may be that of an experiment. */
  private boolean isSplit(EventFolder writer, Path parent) {
    return (isTraining(writer) || isHeldOut(writer))
        && (Optional.ofNullable(writers.get(parent)).filter(EventFolder::hasData).isPresent()
            || (below(parent).stream().anyMatch(EventRuns::isTraining)
                && below(parent).stream().anyMatch(EventRuns::isHeldOut)));
  }

  private List<EventFolder> below(Path parent) {
    return children.getOrDefault(parent, List.of());
  }

  private static boolean isTraining(EventFolder writer) {
    return Set.of("train", "training").contains(name(writer.path()));
  }

  private static boolean isHeldOut(EventFolder writer) {
    return LoggedNames.HELD_OUT.contains(name(writer.path()));
  }

  private static String name(Path path) {
    return String.valueOf(path.getFileName());
  }

  private static Path parent(Path path) {
    return Objects.requireNonNullElse(path.getParent(), path);
  }

  private static List<EventFile> files(Path root, Consumer<String> notices) throws IOException {
    List<EventFile> files = new ArrayList<>();
    Files.walkFileTree(
        root,
        Set.of(FileVisitOption.FOLLOW_LINKS),
        Integer.MAX_VALUE,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (attributes.isRegularFile() && isEventFile(file)) {
              files.add(new EventFile(file, attributes.size()));
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure) {
            notices.accept(EventFile.unreadable(file, failure));
            return FileVisitResult.CONTINUE;
          }
        });
    return files;
  }
}
