package io.trainyard.cli.dataset;

import io.trainyard.cli.command.UsageException;
import io.trainyard.client.DatasetFiles;
import io.trainyard.client.NewDataset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

final class DatasetFileOptions {
  @Option(names = "--name", paramLabel = "NAME", descriptionKey = "files.name")
  private @Nullable String name;

  @Parameters(
      arity = "0..*",
      paramLabel = "FILE|FOLDER",
      descriptionKey = "files.file-folder-argument")
  private List<Path> paths = new ArrayList<>();

  @Option(
      names = {"--test", "--plan"},
      paramLabel = "FILE|FOLDER",
      descriptionKey = "files.test")
  private @Nullable Path test;

  @Option(names = "--train-images", paramLabel = "FILE", descriptionKey = "files.train-images")
  private @Nullable Path trainImages;

  @Option(names = "--train-labels", paramLabel = "FILE", descriptionKey = "files.train-labels")
  private @Nullable Path trainLabels;

  @Option(names = "--test-images", paramLabel = "FILE", descriptionKey = "files.test-images")
  private @Nullable Path testImages;

  @Option(names = "--test-labels", paramLabel = "FILE", descriptionKey = "files.test-labels")
  private @Nullable Path testLabels;

  /** Throws a UsageException if a file is missing or the options do not fit together. */
  NewDataset dataset() {
    if (paths.isEmpty()) {
      return idx();
    }
    if (trainImages != null || trainLabels != null || testImages != null || testLabels != null) {
      throw new UsageException(
          "Give either a file or folder, or --train-images and the like, but not both.");
    }
    return UsageException.ifRefused(() -> paths.size() == 1 ? one(paths.get(0)) : together());
  }

  private NewDataset one(Path file) {
    return DatasetFiles.of(name == null ? DatasetFiles.nameOf(file) : name, file, test);
  }

  private NewDataset together() {
    List<NewDataset> found = DatasetFiles.of(paths);
    if (found.size() > 1) {
      throw new UsageException(
          "These files are " + found.size() + " datasets. Add them one by one.");
    }
    if (test != null) {
      throw new UsageException(
          "Give the IDX files of the test set together with the others, without --test.");
    }
    NewDataset all = found.get(0);
    return name == null ? all : new NewDataset(name, all.content(), all.options());
  }

  private NewDataset idx() {
    if (trainImages == null || trainLabels == null || test != null) {
      throw new UsageException("Give a file or folder, or both --train-images and --train-labels.");
    }
    if (name == null) {
      throw new UsageException("--name is missing.");
    }
    for (Path file : new @Nullable Path[] {trainImages, trainLabels, testImages, testLabels}) {
      if (file != null && !(Files.isRegularFile(file) && Files.isReadable(file))) {
        throw new UsageException("The file \"" + file + "\" does not exist or cannot be read.");
      }
    }
    try {
      return NewDataset.of(name, trainImages, trainLabels, testImages, testLabels);
    } catch (IllegalArgumentException e) {
      throw new UsageException("Give both --test-images and --test-labels, or neither.", e);
    }
  }
}
