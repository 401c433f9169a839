package io.trainyard.data.extension.detection.annotation;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.SplitName;
import io.trainyard.data.item.Split;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the splits of annotated pictures: in lists such as ImageSets/Main/val.txt, in the names of
 * files such as instances_val.json, or in folders. The first of these that divides them counts.
 */
final class AnnotatedSplits {
  private static final String LISTS =
      "(autosplit_)?(train(ing)?|val(id(ation)?)?|test(ing)?)\\d*\\.txt";

  private AnnotatedSplits() {}

  static Function<ArchivePath, Split> of(Annotations all) throws IOException {
    Map<ArchivePath, Split> listed = listed(all);
    Function<ArchivePath, ArchivePath> fileOf =
        picture -> Objects.requireNonNull(all.ofPictures.get(picture)).file;
    // The file of one picture, such as test_tube.xml, is named after that picture.
    boolean shared =
        all.ofPictures.values().stream().map(annotation -> annotation.file).distinct().count()
            < all.ofPictures.size();
    return Stream.<Function<ArchivePath, Optional<Split>>>of(
            picture -> Optional.ofNullable(listed.get(picture)),
            picture -> SplitName.of(fileOf.apply(picture).file()).filter(any -> shared),
            byFolder(all.ofPictures.keySet()),
            fileOf.andThen(byFolder(all.ofPictures.keySet().stream().map(fileOf).toList())))
        .map(source -> source.andThen(split -> split.orElse(Split.TRAINING)))
        .filter(source ->
            divides(all.ofPictures.keySet().stream().map(source).collect(Collectors.toSet())))
        .findFirst()
        .orElse(picture -> Split.TRAINING);
  }

  private static boolean divides(Set<Split> splits) {
    return splits.size() > 1 && splits.contains(Split.TRAINING);
  }

  /** A picture that several lists have is trained on, and so cannot be tested. */
  private static Map<ArchivePath, Split> listed(Annotations all) throws IOException {
    Map<ArchivePath, Split> listed = new HashMap<>();
    List<ArchivePath> lists = all.files.named(LISTS);
    // Pascal VOC's other tasks divide the same pictures in other ways.
    List<ArchivePath> main =
        lists.stream().filter(list -> list.folders().contains("Main")).toList();
    all.read(
        main.isEmpty() ? lists : main,
        list -> {
          Split split = SplitName.of(list.file()).orElse(Split.TRAINING);
          all.files
              .lines(list)
              .flatMap(line -> all.files.index.find(line, list).stream())
              .forEach(match ->
                  listed.merge(
                      match.picture(), split, BinaryOperator.minBy(Comparator.naturalOrder())));
        });
    return listed;
  }

  /** The outermost folder counts, except those around all files, such as "field-test". */
  private static Function<ArchivePath, Optional<Split>> byFolder(Collection<ArchivePath> files) {
    int wrapping =
        files.stream()
            .map(ArchivePath::folders)
            .reduce(AnnotatedSplits::commonStart)
            .map(List::size)
            .orElse(0);
    return file ->
        file.folders().stream()
            .skip(wrapping)
            .flatMap(name -> SplitName.of(name).stream())
            .findFirst();
  }

  private static List<String> commonStart(List<String> first, List<String> second) {
    int mismatch = Arrays.mismatch(first.toArray(), second.toArray());
    return mismatch < 0 ? first : first.subList(0, mismatch);
  }
}
