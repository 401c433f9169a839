package io.trainyard.cli.dataset;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.label.LabelPresenter;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.internal.label.LabelType;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

@Command(name = "show", mixinStandardHelpOptions = true)
public final class DatasetShowCommand extends ClusterCommand {
  @Parameters(paramLabel = "DATASET", descriptionKey = "reference.dataset")
  private String dataset = "";

  public DatasetShowCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    DatasetView view = context.client().datasets().find(dataset);
    if (json) {
      context.terminal().printJson(view);
    } else {
      page(view);
    }
    return ExitCode.OK;
  }

  private void page(DatasetView view) {
    line("dataset", view.id());
    line("name", DatasetText.names(view));
    if (view.version() != null) {
      line("version", view.versionNumber() + ": " + DatasetText.changes(view));
    }
    if (view.submittedBy() != null) {
      line("person", view.submittedBy());
    }
    line("source", view.source() + (view.synthetic() ? " (synthetic, not MNIST)" : ""));
    line("stored", context.times().full(view.storedAt()));
    DatasetText.examples(view.kind(), view.items())
        .ifPresentOrElse(examples -> line("items", examples), () -> items(view));
    line(
        "splits",
        "%s training, %s validation, %s test%s"
            .formatted(
                QuantityFormat.count(view.trainingItems()),
                QuantityFormat.count(view.validationItems()),
                QuantityFormat.count(view.testItems()),
                Boolean.TRUE.equals(view.foldsLearnAll())
                    ? "; a run with folds learns and tests all in turn"
                    : ""));
    line(
        "chunks",
        "%s, %s uncompressed, %s stored, %s"
            .formatted(
                view.chunks(),
                QuantityFormat.bytes(view.rawBytes()),
                QuantityFormat.bytes(view.storedBytes()),
                DatasetText.copies(view.copies())));
    view.warnings().forEach(warning -> line(DatasetText.labelOf(warning), warning));
  }

  private void items(DatasetView view) {
    boolean texts = !view.textColumns().isEmpty();
    LabelType label = LabelType.of(view);
    String item =
        texts && view.learnedColumns() == null
            ? "text"
            : DatasetText.item(view.kind(), view.itemShape(), view.learnedColumns());
    LabelPresenter presenter = LabelPresenter.of(label.kind());
    Optional<LabelPresenter.Field> own = presenter.describe(label, view.classItems());
    String names = own.isPresent() ? "" : "; " + view.classes() + " " + presenter.plural();
    line("items", QuantityFormat.count(view.items()) + ", each with " + item + names);
    own.ifPresent(field -> line(field.name(), field.text()));
    if (texts) {
      line("texts", DatasetText.learnedAsText(view.textColumns()));
    }
  }

  private void line(String label, String value) {
    context.terminal().printField(label, UploadSummaryText.LABEL_WIDTH, Words.safe(value));
  }
}
