package io.trainyard.cli.encoder;

import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.WeightsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A folder of this computer that has the files of encoders as {@code <repository>/<name>}. */
record EncoderFolder(Path path) {
  static EncoderFolder create(Path path) {
    createFolder(path);
    return new EncoderFolder(path);
  }

  /** The place for a file, whose folder then exists. */
  Path placeFor(WeightsFile file) {
    return createFolder(path.resolve(file.repository())).resolve(file.name());
  }

  /** Also finds a file directly in the folder, where a download by hand puts it. */
  Optional<Path> find(WeightsFile file) {
    return Stream.of(path.resolve(file.repository()), path)
        .map(folder -> folder.resolve(file.name()))
        .filter(copy -> copy.toFile().length() == file.bytes())
        .findFirst();
  }

  /** The named encoders, or all that it has. A UsageException says which file is missing. */
  List<Encoder> select(List<Encoder> named) {
    if (!Files.isDirectory(path)) {
      throw new UsageException("There is no folder \"" + path + "\".");
    }
    List<Encoder> wanted =
        named.isEmpty() ? Stream.of(Encoder.values()).filter(this::hasPartOf).toList() : named;
    if (wanted.isEmpty()) {
      throw new UsageException(
          "\"" + path + "\" has no weights; `trainyard encoder fetch --to` makes such a folder.");
    }
    wanted.forEach(encoder -> encoder.files().forEach(this::require));
    return wanted;
  }

  Path require(WeightsFile file) {
    return find(file)
        .orElseThrow(() ->
            new UsageException(
                "\"%s\" has no complete %s/%s (%s)."
                    .formatted(
                        path, file.repository(), file.name(), QuantityFormat.bytes(file.bytes()))));
  }

  private boolean hasPartOf(Encoder encoder) {
    return encoder.files().stream()
        .anyMatch(file -> find(file).isPresent() || Files.exists(path.resolve(file.repository())));
  }

  private static Path createFolder(Path folder) {
    try {
      return Files.createDirectories(folder);
    } catch (IOException e) {
      throw new UsageException("The folder \"" + folder + "\" cannot be created.", e);
    }
  }
}
