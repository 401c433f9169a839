package io.trainyard.client;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.sound.SoundNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the files that a user adds to a dataset, and the labels that their folders name. */
public final class Additions {

  private static final Pattern SPLIT =
      Pattern.compile("(?i)train(ing)?|val(id(ation)?)?|test(ing)?");
  private static final Pattern NOTE = Pattern.compile("(?i)(readme|licen[cs]e)\\.txt");

  private Additions() {}

  /**
   * Returns the files in a fixed order, each once. A folder stands for its pictures and sounds or,
   * if it has none, for its texts and tables. Their label is the name of their folder; files that
   * are given singly and tables have none. Blocking.
   *
   * <p>A folder with the name of one of the dataset's classes labels all files below it, also
   * recordings. A given folder with another name labels nothing, so that "new photos" does not
   * become a class; a new class needs a folder within it.
   *
   * @throws TrainyardException INVALID_REQUEST if a path cannot be read or has no such files
   */
  public static List<AddedFile> of(List<Path> given, Collection<String> classes) {
    Map<Path, AddedFile> found = new LinkedHashMap<>();
    for (Path path : given) {
      FileToClassify.checkReadable(path);
      boolean folder = Files.isDirectory(path);
      for (Path file : folder ? itemsIn(path) : List.of(path)) {
        AddedFile added = new AddedFile(file, folder ? label(path, file, classes) : null);
        found.merge(
            file.toAbsolutePath().normalize(),
            added,
            (first, again) -> first.label() == null ? again : first);
      }
    }
    return List.copyOf(found.values());
  }

  private static List<Path> itemsIn(Path folder) {
    List<Path> all = FileToClassify.filesIn(folder);
    List<Path> media = all.stream().filter(Additions::isMedium).toList();
    List<Path> items =
        media.isEmpty()
            ? all.stream()
                .filter(file -> FileTypeDetection.hasTableName(name(file)))
                .filter(file -> !NOTE.matcher(name(file)).matches())
                .toList()
            : media;
    if (items.isEmpty()) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST,
          "The folder \"" + folder + "\" contains no pictures, sounds, texts or tables.");
    }
    return items;
  }

  private static @Nullable String label(Path root, Path file, Collection<String> classes) {
    List<String> inner = new ArrayList<>();
    root.relativize(file).forEach(part -> inner.add(name(part)));
    String name = inner.remove(inner.size() - 1);
    String own = name(root.toAbsolutePath().normalize());
    Optional<String> known =
        Stream.concat(inner.stream(), Stream.of(own))
            .flatMap(folder -> classCalled(folder, classes))
            .findFirst();
    if (known.isPresent() || !(isMedium(file) || FileTypeDetection.hasTextName(name))) {
      return known.orElse(null);
    }
    return inner.stream()
        .filter(SPLIT.asMatchPredicate().negate())
        .findFirst()
        .orElse(classes.isEmpty() ? own : null);
  }

  /** "Cat" means the class "cat", unless there are both. */
  private static Stream<String> classCalled(String folder, Collection<String> classes) {
    return classes.contains(folder)
        ? Stream.of(folder)
        : classes.stream().filter(folder::equalsIgnoreCase);
  }

  private static boolean isMedium(Path file) {
    return FileTypeDetection.hasPictureName(name(file)) || SoundNames.isClip(file);
  }

  /** Composes the name like those of classes, because macOS stores an umlaut as two characters. */
  private static String name(Path path) {
    return Normalizer.normalize(String.valueOf(path.getFileName()), Normalizer.Form.NFC);
  }
}
