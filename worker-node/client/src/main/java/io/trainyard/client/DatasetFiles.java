package io.trainyard.client;

import io.trainyard.client.NewDataset.Content;
import io.trainyard.client.NewDataset.Split;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.file.IdxFileSet;
import io.trainyard.system.sound.SoundNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recognises the format of dataset files. Blocking. */
public final class DatasetFiles {
  private static final Pattern ENDING = Pattern.compile("\\.([a-z0-9]+)$");

  private static final Pattern TRAINING = Pattern.compile("(.+)_TRAIN(\\.\\w+)");

  private DatasetFiles() {}

  /**
   * Prepares the upload of a table, a zip or .npz file, or a folder of IDX files or pictures.
   *
   * @param test a test set of the same format; null for none
   * @throws TrainyardException INVALID_REQUEST with a message for the user
   */
  public static NewDataset of(String name, Path given, @Nullable Path test) {
    for (Path file : test == null ? List.of(given) : List.of(given, test)) {
      if (!Files.isReadable(file)) {
        throw TrainyardException.of(
            ErrorCode.INVALID_REQUEST,
            CodedReason.of(ReasonCode.FILE_UNREADABLE, file.toString()), /* orFolder */
            1);
      }
    }
    return new NewDataset(name, content(given, Optional.ofNullable(test)), UploadOptions.NONE);
  }

  /**
   * Prepares the uploads of several files. All IDX files together are one dataset, and so is a pair
   * such as ECG_TRAIN.ts and ECG_TEST.ts; each other file or folder is a dataset by itself.
   *
   * @throws TrainyardException INVALID_REQUEST with a message for the user
   */
  public static List<NewDataset> of(List<Path> given) {
    List<Path> idx = given.stream().filter(DatasetFiles::isIdxFile).toList();
    List<NewDataset> found = new ArrayList<>();
    if (!idx.isEmpty()) {
      Content content =
          paired(idx)
              .orElseThrow(() ->
                  TrainyardException.of(
                      ErrorCode.INVALID_REQUEST, CodedReason.of(ReasonCode.IDX_FILE_MISSING)));
      Path first = idx.get(0).toAbsolutePath().normalize();
      Path folder = Objects.requireNonNullElse(first.getParent(), first);
      found.add(new NewDataset(nameOf(folder), content, UploadOptions.NONE));
    }
    List<Path> others = given.stream().filter(file -> !idx.contains(file)).toList();
    Set<Path> tests =
        others.stream().flatMap(file -> testOf(file, others).stream()).collect(Collectors.toSet());
    for (Path file : others) {
      Optional<Path> test = testOf(file, others);
      if (test.isPresent()) {
        found.add(of(nameOf(file).replaceFirst("_TRAIN$", ""), file, test.get()));
      } else if (!tests.contains(file)) {
        found.add(of(nameOf(file), file, null));
      }
    }
    return List.copyOf(found);
  }

  /** Returns a text such as ECG_TEST.ts for ECG_TRAIN.ts, if it is among the files. */
  private static Optional<Path> testOf(Path file, List<Path> given) {
    Matcher name = TRAINING.matcher(String.valueOf(file.getFileName()));
    return name.matches()
        ? Optional.of(file.resolveSibling(name.group(1) + "_TEST" + name.group(2)))
            .filter(given::contains)
        : Optional.empty();
  }

  /** Derives a dataset's name from a file name without its extension. */
  public static String nameOf(Path given) {
    Path last = given.toAbsolutePath().normalize().getFileName();
    String name = last == null ? "dataset" : last.toString();
    String shorter = FileTypeDetection.withoutEnding(name).replaceFirst("(?i)\\.(zip|npz)$", "");
    return shorter.isBlank() ? name : shorter;
  }

  private static Content content(Path given, Optional<Path> test) {
    if (Files.isDirectory(given)) {
      Optional<Content> idx = test.isPresent() ? Optional.empty() : idx(given);
      return idx.orElseGet(() -> new Content.Pictures(given, test));
    }
    String name = String.valueOf(given.getFileName()).toLowerCase(Locale.ROOT);
    if (name.endsWith(".zip")) {
      return FileTypeDetection.isZippedTable(given)
          ? new Content.Table(given, test)
          : new Content.Pictures(given, test);
    }
    if (FileTypeDetection.hasArraysName(name)) {
      return new Content.Pictures(given, test);
    }
    if (FileTypeDetection.isPickle(given)) {
      throw TrainyardException.of(
          ErrorCode.INVALID_REQUEST, CodedReason.of(ReasonCode.PICKLE, given.toString()));
    }
    if (FileTypeDetection.hasTableName(name)) {
      return new Content.Table(given, test);
    }
    Optional<String> archive = FileTypeDetection.unsupportedArchive(name);
    if (archive.isPresent()) {
      throw refused(
              "\"%s\" is %s: unpack it, and add the folder or file that it contains."
                  .formatted(given, archive.get()))
          .withReason(ReasonCode.FILE_PACKED, given.toString());
    }
    Optional<String> remedy = remedy(name);
    if (remedy.isEmpty() && FileTypeDetection.isText(given)) {
      return new Content.Table(given, test);
    }
    throw refused(
            "\"%s\" does not look like a dataset. %s"
                .formatted(
                    given,
                    remedy.orElse(
                        "Use a table (.csv, .tsv, .xlsx, .ods, .arff, .jsonl or .parquet), a folder or .zip"
                            + " file with"
                            + " one folder of pictures for each class, or a folder of IDX files"
                            + " with names like MNIST's.")))
        .withReason(ReasonCode.FILE_UNKNOWN, given.toString());
  }

  /** What to do with a file of a known kind that is no dataset. */
  private static Optional<String> remedy(String name) {
    if (FileTypeDetection.hasPictureName(name)) {
      return Optional.of("Add the folder that has one folder of pictures for each class.");
    }
    if (SoundNames.matches(name)) {
      return Optional.of("Add the folder that has one folder of clips for each class.");
    }
    Matcher ending = ENDING.matcher(name);
    return switch (ending.find() ? ending.group(1) : "") {
      case "xls",
          "xlsb",
          "numbers",
          "json",
          "feather",
          "sav",
          "dta",
          "rds",
          "rdata",
          "mat",
          "db",
          "sqlite" ->
          Optional.of("Save the table as .csv or .xlsx, and add that file.");
      case "npy" -> Optional.of(CodedReason.of(ReasonCode.SINGLE_ARRAY, name).sentence());
      default -> Optional.empty();
    };
  }

  /** The IDX files of a folder; empty if it has none. The master finds those in inner folders. */
  private static Optional<Content> idx(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return paired(files.filter(DatasetFiles::isIdxFile).toList());
    } catch (IOException e) {
      throw new TrainyardException(
              ErrorCode.INVALID_REQUEST, "The folder \"" + folder + "\" cannot be read.", e)
          .withReason(ReasonCode.FILE_UNREADABLE, folder.toString());
    }
  }

  private static boolean isIdxFile(Path file) {
    return Files.isRegularFile(file) && IdxFileSet.isIdxName(String.valueOf(file.getFileName()));
  }

  private static Optional<Content> paired(List<Path> files) {
    return IdxFileSet.of(
            files, file -> String.valueOf(file.getFileName()), ErrorCode.INVALID_REQUEST)
        .map(set -> new Content.Idx(split(set.training()), set.test().map(DatasetFiles::split)));
  }

  private static Split split(IdxFileSet.Pair<Path> files) {
    return new Split(files.images(), files.labels());
  }

  private static TrainyardException refused(String sentence) {
    return new TrainyardException(ErrorCode.INVALID_REQUEST, sentence);
  }
}
