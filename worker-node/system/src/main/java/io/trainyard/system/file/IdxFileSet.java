package io.trainyard.system.file;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The IDX files of one dataset, recognised by names like MNIST's.
 *
 * @param <F> a file on disk or in an archive
 */
public record IdxFileSet<F>(Pair<F> training, Optional<Pair<F>> test) {
  /** Names such as t10k-images, test-labels and emnist-letters-test-images. */
  private static final Pattern TEST = Pattern.compile("(.*[^a-z])?(t10k|test)([^a-z].*)?");

  /** What follows the name of a dataset in the name of one of its files. */
  private static final Pattern PART =
      Pattern.compile("[^a-z]*(train(ing)?|t10k|test)?[^a-z]*(images|labels).*");

  /** Names that contain the format, or have no extension of another format. */
  private static final Pattern KIND = Pattern.compile(".*(idx|ubyte).*|[^.]*(\\.gz)?");

  private static final int MAX_NAMED = 10;

  public record Pair<F>(F images, F labels) {}

  /** Returns whether it is the name of an IDX file, compressed or not, unlike labels.csv. */
  public static boolean isIdxName(String file) {
    String name = file.toLowerCase(Locale.ROOT);
    return (name.contains("images") || name.contains("labels")) && KIND.matcher(name).matches();
  }

  /**
   * Combines files; empty without training images and labels. Of a compressed file and the unpacked
   * one beside it, the latter counts.
   *
   * @param code of the refusal if they belong to several datasets
   */
  public static <F> Optional<IdxFileSet<F>> of(
      List<F> files, Function<F, String> nameOf, ErrorCode code) {
    Function<F, String> name = nameOf.andThen(file -> file.toLowerCase(Locale.ROOT));
    List<F> sorted = files.stream().sorted(Comparator.comparing(name)).toList();
    List<String> datasets =
        sorted.stream()
            .map(name)
            .map(file -> PART.matcher(file).replaceFirst(""))
            .distinct()
            .toList();
    if (datasets.size() > 1) {
      throw new TrainyardException(
          code,
          "The IDX files belong to several datasets (%s): put those of each one into a folder."
              .formatted(Words.some(datasets.stream().map(Words::printable).toList(), MAX_NAMED)));
    }
    Predicate<F> isTest = file -> TEST.matcher(name.apply(file)).matches();
    return pair(sorted.stream().filter(isTest.negate()).toList(), name)
        .map(found -> new IdxFileSet<>(found, pair(sorted.stream().filter(isTest).toList(), name)));
  }

  private static <F> Optional<Pair<F>> pair(List<F> files, Function<F, String> name) {
    Function<String, Optional<F>> find =
        part -> files.stream().filter(file -> name.apply(file).contains(part)).findFirst();
    return find.apply("images")
        .flatMap(images -> find.apply("labels").map(labels -> new Pair<>(images, labels)));
  }
}
