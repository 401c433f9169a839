package io.trainyard.cli.model;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.EnumNames;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.model.ModelView;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trainyard model export}: downloads a model in a format that other programs run. */
@Command(name = "export", mixinStandardHelpOptions = true)
public final class ModelExportCommand extends ModelFileCommand {
  private static final String TOKENIZER =
      "It takes tokens: export to a .zip file to get the tokenizer and programs that use it.";

  @Option(names = "--format", paramLabel = "FORMAT", completionCandidates = FormatNames.class)
  private Format format = Format.ONNX;

  private enum Format {
    ONNX
  }

  private static final class FormatNames extends EnumNames {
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
    Path destination = destination(view, "-onnx.zip");
    client.models().downloadOnnx(view.id(), destination, TransferProgress.NONE);
    String text = saved(view, destination);
    return answer(
        Map.of(
            "modelId",
            view.id(),
            "file",
            destination.toString(),
            "format",
            format.name().toLowerCase(Locale.ROOT)),
        lacksTokenizer(view, destination) ? List.of(text, TOKENIZER) : List.of(text));
  }

  private static boolean lacksTokenizer(ModelView view, Path destination) {
    return destination.toString().toLowerCase(Locale.ROOT).endsWith(".onnx")
        && Encoder.of(view.hyperparameters())
            .filter(e -> e.input() == Encoder.Input.TEXTS)
            .isPresent();
  }
}
