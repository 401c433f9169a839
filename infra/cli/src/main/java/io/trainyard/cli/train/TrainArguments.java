package io.trainyard.cli.train;

import io.trainyard.cli.command.UsageException;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ModelType;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The words of {@code trainyard train} that are no options. The name of a model type is never a
 * file; {@code ./cnn} is.
 *
 * @param model null if the cluster is to choose it
 * @param data the file or folder to add; null for a stored dataset
 */
record TrainArguments(@Nullable ModelType model, @Nullable Path data) {
  /** Throws a UsageException, or UNKNOWN_MODEL_TYPE if the first of two words is no type. */
  static TrainArguments of(@Nullable String first, @Nullable String second) {
    if (first == null) {
      return new TrainArguments(null, null);
    }
    if (second != null) {
      return new TrainArguments(ModelType.parseUnlessAuto(first).orElse(null), path(second));
    }
    try {
      return new TrainArguments(ModelType.parseUnlessAuto(first).orElse(null), null);
    } catch (TrainyardException noType) {
      Path file = path(first);
      if (first.isEmpty() || (!Files.exists(file) && first.matches("[^./\\\\]*"))) {
        throw new UsageException(
            noType.problem().detail()
                + " There is no such file or folder either. A stored dataset follows --dataset.",
            noType);
      }
      return new TrainArguments(null, file);
    }
  }

  private static Path path(String word) {
    try {
      return Path.of(word);
    } catch (InvalidPathException e) {
      throw new UsageException(
          "\"" + Words.printable(word) + "\" cannot be the name of a file.", e);
    }
  }
}
