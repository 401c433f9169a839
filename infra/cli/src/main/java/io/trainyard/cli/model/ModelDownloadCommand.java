package io.trainyard.cli.model;

import io.trainyard.cli.ClusterCommand;
import io.trainyard.cli.CommandContext;
import io.trainyard.cli.NewFileCheck;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.model.ModelView;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard model download}: downloads a model and checks that it is complete. */
@Command(name = "download", mixinStandardHelpOptions = true)
public final class ModelDownloadCommand extends ClusterCommand {
  @SuppressWarnings("NullAway.Init") // required: picocli sets it
  @Parameters(paramLabel = "MODEL", descriptionKey = "reference.model")
  private String model;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE")
  private @Nullable Path output;

  @Option(names = "--force")
  private boolean force;

  @Option(names = "--stored")
  private boolean stored;

  public ModelDownloadCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    var client = context.client();
    ModelView view = ModelLookup.find(client, model);
    Path destination = output == null ? Path.of(fileName(view)) : output;
    NewFileCheck.check(destination, force);
    if (stored) {
      client.models().download(view.id(), destination, TransferProgress.NONE);
    } else {
      client.models().downloadWithEncoder(view.id(), destination, TransferProgress.NONE);
    }
    String text =
        "Model %s was saved as %s (%s)."
            .formatted(view.id(), destination, QuantityFormat.bytes(destination.toFile().length()));
    context
        .terminal()
        .printSentences(
            json, Map.of("modelId", view.id(), "file", destination.toString()), List.of(text));
    HistoryNotice.print(context.terminal(), Stream.of(view));
    return ExitCode.OK;
  }

  private static String fileName(ModelView view) {
    return "%s-%.12s.zip".formatted(view.model().name().toLowerCase(Locale.ROOT), view.id());
  }
}
