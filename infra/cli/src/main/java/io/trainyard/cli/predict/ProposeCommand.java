package io.trainyard.cli.predict;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.OutputFile;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.label.LabelPresenter;
import io.trainyard.cli.model.ModelLookup;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.client.FileToClassify;
import io.trainyard.client.FileToClassify.Kind;
import io.trainyard.client.ModelsClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.label.ModelFeature;
import io.trainyard.contract.model.ModelInputs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard model propose}: saves proposed labels for {@code dataset change --labels}. */
@Command(name = "propose", mixinStandardHelpOptions = true)
public final class ProposeCommand extends ClusterCommand {

  @Parameters(index = "0", paramLabel = "MODEL", descriptionKey = "reference.model")
  private String model = "";

  @Parameters(index = "1..*", arity = "1..*", paramLabel = "FILE|FOLDER", descriptionKey = "items")
  private List<Path> files = new ArrayList<>();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "CSV",
      required = true)
  private Path output = Path.of("");

  @Option(names = "--force")
  private boolean force;

  public ProposeCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    OutputFile.check(output, force);
    List<FileToClassify> given = new GivenFiles(context, model, files).recognise();
    ModelsClient models = context.client().models();
    String run = ModelLookup.runId(context.client(), model);
    ModelInputs inputs = models.inputs(run);
    LabelType label = LabelType.of(inputs);
    Preparation preparation = inputs.preparation();
    if (preparation != null && preparation.containsHistory()) {
      throw new UsageException("A forecast has no labels to propose.");
    }
    ModelFeature.PROPOSALS.require(label.kind());
    ProposalTable table = new ProposalTable(models, run, output);
    table.addFiles(
        given.stream()
            .filter(file -> file.kind() != Kind.TABLE)
            .map(FileToClassify::path)
            .toList());
    given.stream()
        .filter(file -> file.kind() == Kind.TABLE)
        .forEach(file -> table.addTable(file.path(), label));
    int count = table.save();
    table.failed().print(context.terminal());
    String order = LabelPresenter.of(label.kind()).proposalOrder();
    String text =
        "%s has %s%s. Correct the labels that you check, and delete the other rows. `trainyard dataset change DATASET --labels %1$s` then adds these items."
            .formatted(output, QuantityFormat.count(count, "proposal"), order);
    Map<String, Object> result =
        new TreeMap<>(Map.of("file", output.toString(), "proposals", count));
    answer(result, Words.safe(text));
    return table.failed().count() == 0 ? ExitCode.OK : ExitCode.SOFTWARE;
  }
}
