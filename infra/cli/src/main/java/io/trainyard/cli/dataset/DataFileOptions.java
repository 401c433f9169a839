package io.trainyard.cli.dataset;

import io.trainyard.cli.command.UsageException;
import io.trainyard.client.DatasetFiles;
import io.trainyard.client.NewDataset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** The options of {@code dataset add} for a command that adds a file or folder on its way. */
public final class DataFileOptions {
  /** The option is left out, because a command that trains has a seed of its own. */
  private static final String SEED = "--seed";

  @Option(
      names = {"--test", "--plan"},
      paramLabel = "FILE|FOLDER",
      descriptionKey = "data-file-options.test")
  private @Nullable Path test;

  @Option(names = "--yes", descriptionKey = "data-file-options.yes")
  private boolean yes;

  private final DatasetParsingOptions reading = new DatasetParsingOptions();
  private final List<OptionSpec> options = new ArrayList<>();

  /** Adds the options under a heading of their own. */
  public void addTo(CommandSpec command) {
    Stream.of(reading, this)
        .flatMap(holder -> CommandSpec.forAnnotatedObject(holder).options().stream())
        .filter(option -> !option.longestName().equals(SEED))
        .forEach(option -> options.add(option.toBuilder().build()));
    ArgGroupSpec.Builder section =
        ArgGroupSpec.builder().validate(false).heading("%nReading FILE or FOLDER:%n");
    options.forEach(section::addArg);
    command.addArgGroup(section.build());
  }

  /** Throws a UsageException if one of the options is given. */
  public void requireUnused() {
    for (OptionSpec option : options) {
      if (!option.originalStringValues().isEmpty()) {
        throw new UsageException(
            option.longestName()
                + " says how to read a file or folder, so it needs one. A stored dataset does not change.");
      }
    }
  }

  /**
   * Checks the file and the options; an exception says what is wrong.
   *
   * @param name null to name the dataset after the file
   */
  public DataFile of(Path file, @Nullable String name) {
    NewDataset dataset =
        DatasetFiles.of(name == null ? DatasetFiles.nameOf(file) : name, file, test);
    return new DataFile(dataset.with(reading.options()), name != null, yes);
  }
}
