package io.trainyard.desktop.page.run;

import io.trainyard.client.RunsClient;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.UserNotifications.Action;
import io.trainyard.desktop.context.UserNotifications.Kind;
import io.trainyard.desktop.control.FileChoosers;
import io.trainyard.desktop.text.Translations;
import io.trainyard.system.file.FileNames;
import java.awt.image.BufferedImage;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.embed.swing.SwingFXUtils;
import javafx.scene.Node;
import javafx.scene.SnapshotParameters;
import javafx.scene.paint.Color;
import javafx.scene.transform.Transform;
import javafx.stage.FileChooser;
import org.jspecify.annotations.Nullable;

/**
 * Saves the report, the metrics the charts or a file of the shown run.
 *
 * @param saveDialog asks for the file to write; null if the user cancels
 * @param browser opens an address with the program that the system has for it
 */
record RunFiles(
    PageContext context,
    RunViewModel viewModel,
    Function<FileChooser, @Nullable File> saveDialog,
    Consumer<String> browser) {
  /** Keeps exported charts sharp in print and on high-resolution screens. */
  private static final double CHART_SCALE = 2;

  /** Writes a file about a run. Blocking. */
  private interface Writer {
    void write(RunView run, Path file) throws IOException;
  }

  void saveReport() {
    save("html", (run, file) -> runs().downloadReport(run.runId(), file, /* withIds= */ false));
  }

  void saveMetrics() {
    save("csv", (run, file) -> ChartExport.csv(runs(), run.runId(), file));
  }

  void saveCharts(Node charts) {
    SnapshotParameters noGround = new SnapshotParameters();
    noGround.setFill(Color.TRANSPARENT);
    noGround.setTransform(Transform.scale(CHART_SCALE, CHART_SCALE));
    BufferedImage picture = SwingFXUtils.fromFXImage(charts.snapshot(noGround, null), null);
    save("png", (run, file) -> ChartExport.png(picture, file));
  }

  /** A file of a script can have gigabytes, so it shows its progress and can be cancelled. */
  void save(ScriptFile kept) {
    RunView run = viewModel.run().get();
    FileChooser chooser = FileChoosers.file(context.texts().get("run.export"));
    chooser.setInitialFileName(
        FileNames.of(kept.name().substring(kept.name().lastIndexOf('/') + 1)));
    File file = run == null ? null : saveDialog.apply(chooser);
    if (run != null && file != null) {
      context.run(
          context.texts().get("script.saveFile", kept.name()),
          progress -> {
            context
                .client()
                .scripts()
                .download(run.runId(), kept, file.toPath(), progress::reportBytes);
            return file;
          },
          // No offer to open it: it may be another person's program.
          done -> context.succeeded(context.texts().get("run.export.done"), done.toString()));
    }
  }

  private RunsClient runs() {
    return context.client().runs();
  }

  private void save(String ending, Writer writer) {
    Translations texts = context.texts();
    RunView run = viewModel.run().get();
    FileChooser chooser = FileChoosers.file(texts.get("run.export"));
    chooser.setInitialFileName(FileNames.of(viewModel.title().get()) + "." + ending);
    chooser.getExtensionFilters().add(new FileChooser.ExtensionFilter(ending, "*." + ending));
    File file = run == null ? null : saveDialog.apply(chooser);
    if (run != null && file != null) {
      context.perform(
          texts.get("run.export"), () -> writer.write(run, file.toPath()), () -> saved(file));
    }
  }

  private void saved(File file) {
    Translations texts = context.texts();
    Action open =
        new Action(
            texts.get("run.export.open"), () -> browser.accept(file.toPath().toUri().toString()));
    context
        .notifications()
        .show(Kind.SUCCESS, texts.get("run.export.done"), file.toString(), List.of(open));
  }
}
