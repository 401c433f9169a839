package io.trainyard.cli.model;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.NewFileCheck;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.model.ModelView;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that saves a model as a file. */
abstract class ModelFileCommand extends ClusterCommand {
  @Parameters(paramLabel = "MODEL", descriptionKey = "reference.model")
  String model = "";

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE")
  private @Nullable Path output;

  @Option(names = "--force")
  private boolean force;

  ModelFileCommand(CommandContext context) {
    super(context);
  }

  /** The file to write; without {@code --output}, its name has this ending. */
  Path destination(ModelView view, String ending) {
    String name = "%s-%.12s".formatted(view.model().name().toLowerCase(Locale.ROOT), view.id());
    Path file = output == null ? Path.of(name + ending) : output;
    NewFileCheck.check(file, force);
    return file;
  }

  static String saved(ModelView view, Path file) {
    return "Model %s was saved as %s (%s)."
        .formatted(view.id(), file, QuantityFormat.bytes(file.toFile().length()));
  }
}
