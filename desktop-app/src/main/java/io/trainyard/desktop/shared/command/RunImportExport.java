package io.trainyard.desktop.shared.command;

import io.trainyard.client.Export;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.transfer.ImportAnswer;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.FileChoosers;
import io.trainyard.desktop.task.TaskProgressReporter;
import io.trainyard.desktop.text.Translations;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import javafx.stage.FileChooser;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** Exports runs to a file and imports them from one. Use it on the JavaFX thread. */
record RunImportExport(PageContext context, Translations texts) {

  void export(Export what, @Nullable Window over) {
    String title = texts.get(RunCommand.EXPORT.key());
    FileChooser chooser = chooser(title);
    chooser.setInitialFileName("trainyard-export.zip");
    File file = FileChoosers.save(chooser, over);
    if (file == null) {
      return;
    }
    Path destination = file.toPath();

    context.run(
        title,
        progress ->
            context
                .client()
                .transfers()
                .export(
                    what,
                    destination,
                    (bytes, total) -> progress.report(TaskProgressReporter.UNKNOWN, "")),
        index ->
            context.succeeded(
                texts.get("runs.exported", index.runs().size()),
                destination + omitted(index.omittedColumns())));
  }

  private String omitted(List<String> columns) {
    return columns.isEmpty() ? "" : "\n" + texts.get("runs.omitted", String.join(", ", columns));
  }

  void importRuns(@Nullable Window over) {
    String title = texts.get("runs.import");
    File file = FileChoosers.open(chooser(title), over);
    if (file == null) {
      return;
    }
    context.run(
        title,
        progress -> {
          TransferProgress sent =
              (bytes, total) ->
                  progress.report(
                      total > 0 ? (double) bytes / total : TaskProgressReporter.UNKNOWN, "");
          return context.client().transfers().take(file.toPath(), sent);
        },
        this::showImported);
  }

  private void showImported(ImportAnswer answer) {
    boolean present = answer.status().equals(ImportAnswer.PRESENT);
    context.succeeded(
        texts.get(present ? "runs.importedBefore" : "runs.imported"),
        texts.get("runs.importedWhat", answer.runs().size(), answer.datasets().size()));
    context.connection().refresh();
  }

  private FileChooser chooser(String title) {
    FileChooser chooser = FileChoosers.file(title);
    chooser.getExtensionFilters().add(new FileChooser.ExtensionFilter("zip", "*.zip"));
    return chooser;
  }
}
