package io.trainyard.cli.model;

import io.trainyard.cli.ClusterCommand;
import io.trainyard.cli.CommandContext;
import io.trainyard.cli.EnumNames;
import io.trainyard.cli.NewFileCheck;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.model.ModelView;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard model export}: downloads a model in a format that other programs run. */
@Command(name = "export", mixinStandardHelpOptions = true)
public final class ModelExportCommand extends ClusterCommand {
  private static final String TOKENIZER =
      "It takes tokens: export to a .zip file to get the tokenizer and programs that use it.";

  @SuppressWarnings("NullAway.Init") // required: picocli sets it
  @Parameters(paramLabel = "MODEL", descriptionKey = "reference.model")
  private String model;

  @Option(names = "--format", paramLabel = "FORMAT", completionCandidates = FormatNames.class)
  private Format format = Format.ONNX;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE")
  private @Nullable Path output;

  @Option(names = "--force")
  private boolean force;

  private enum Format {
    ONNX
  }

  private static final class FormatNames extends EnumNames {
    private static final long serialVersionUID = 1L;

    FormatNames() {
      super(Format.class);
    }
  }

  public ModelExportCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    var client = context.client();
    ModelView view = ModelLookup.find(client, model);
    Path destination = output == null ? Path.of(fileName(view)) : output;
    NewFileCheck.check(destination, force);
    client.models().downloadOnnx(view.id(), destination, TransferProgress.NONE);
    String text =
        "Model %s was saved as %s (%s)."
            .formatted(view.id(), destination, QuantityFormat.bytes(destination.toFile().length()));
    context
        .terminal()
        .printSentences(
            json,
            Map.of(
                "modelId",
                view.id(),
                "file",
                destination.toString(),
                "format",
                format.name().toLowerCase(Locale.ROOT)),
            lacksTokenizer(view, destination) ? List.of(text, TOKENIZER) : List.of(text));
    return ExitCode.OK;
  }

  private static boolean lacksTokenizer(ModelView view, Path destination) {
    return destination.toString().toLowerCase(Locale.ROOT).endsWith(".onnx")
        && Encoder.of(view.hyperparameters())
            .filter(e -> e.input() == Encoder.Input.TEXTS)
            .isPresent();
  }

  private static String fileName(ModelView view) {
    return "%s-%.12s-onnx.zip".formatted(view.model().name().toLowerCase(Locale.ROOT), view.id());
  }
}
