package io.trainyard.cli.model;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.ListCommand;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.ScoreText;
import io.trainyard.cli.text.Table;
import io.trainyard.client.DatasetNames;
import io.trainyard.client.compare.SharedItems;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.text.ModelNames;
import io.trainyard.contract.internal.text.VerdictSentences;
import io.trainyard.contract.model.ModelList;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.score.Estimate;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;

@Command(name = "list", mixinStandardHelpOptions = true)
public final class ModelListCommand extends ListCommand {
  public ModelListCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    ModelList all = context.client().models().list();
    ModelList models = mine ? ModelList.of(wanted(all.models(), ModelView::submittedBy)) : all;
    DatasetNames datasets = datasetNames(models.models().stream().map(ModelView::dataset));
    String empty = none("models", "`trainyard train cnn` trains one.");
    context.terminal().printList(json, models, table(models, datasets), empty);
    if (!json) {
      ScoreText.caveat(SharedItems.of(models.models(), ModelView::datasetId, ModelView::estimate))
          .ifPresent(context.terminal()::printSentence);
    }
    return ExitCode.OK;
  }

  private Table table(ModelList models, DatasetNames datasets) {
    String score = ScoreText.title(models.models().stream().map(m -> m.testScore().metric()));
    Table table =
        new Table("ID", "MODEL", "~DATASET", ">" + score, ">SIZE", "~RUN", "~LABELS", "CREATED");
    for (ModelView model : models.models()) {
      String name = model.runName();
      Estimate estimate = model.estimate();
      table.row(
          "%.12s".formatted(model.id()),
          ModelNames.PLAIN.of(model),
          datasets.of(model.dataset(), model.datasetId()),
          estimate == null
              ? ScoreText.value(model.testScore())
              : VerdictSentences.PLAIN.figure(estimate),
          QuantityFormat.bytes(model.bytes() + Encoder.bytesInExport(model.hyperparameters())),
          model.runId() + (name == null ? "" : " (" + name + ")"),
          String.join(" ", model.labels()),
          context.times().ago(model.createdAt()));
    }
    return table.withPeople(models.models(), ModelView::submittedBy);
  }
}
