package io.trainyard.desktop.page.services;

import io.trainyard.desktop.cluster.LocalChange;
import io.trainyard.desktop.cluster.LocalComputer;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.ConfirmationDialogs;
import io.trainyard.desktop.control.FileChoosers;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.storage.Backup;
import io.trainyard.localcluster.storage.Restore;
import java.io.File;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.concurrent.atomic.AtomicReference;
import javafx.scene.Node;
import javafx.scene.control.Alert;
import javafx.scene.control.ButtonBar.ButtonData;
import javafx.scene.control.ButtonType;
import javafx.stage.FileChooser;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** Backs up and restores, after it has said the size. */
record BackupActions(PageContext context, LocalComputer local, Node over) {
  void backUp() {
    context.run(
        title("computers.backup"), progress -> new Backup(local.home()).bytes(), this::backUp);
  }

  private void backUp(long bytes) {
    String title = title("computers.backup");
    if (!ConfirmationDialogs.offer(
        over,
        texts(),
        title,
        texts().get("computers.backup.sure", texts().formats().bytes(bytes)),
        texts().get("computers.backup.where"))) {
      return;
    }
    FileChooser chooser = FileChoosers.file(title);
    chooser.setInitialFileName(
        "trainyard-"
            + LocalDate.ofInstant(context.clock().instant(), ZoneId.systemDefault())
            + ".zip");
    File file = FileChoosers.save(chooser, over.getScene().getWindow());
    if (file != null) {
      context
          .navigation()
          .changeLocal(
              new LocalChange(
                  title,
                  progress -> local.backUp(file.toPath(), context.clock().instant(), progress),
                  () ->
                      context.succeeded(
                          texts().get("computers.backup.done"),
                          file + " · " + texts().formats().bytes(file.length()))));
    }
  }

  void restore() {
    String title = title("computers.restore");
    File file = chooseBackup(title);
    if (file != null) {
      context.run(
          title,
          progress -> new Restore(local.home(), file.toPath()).check(),
          backup -> restore(file.toPath(), backup));
    }
  }

  /** Asks first, as no system dialog offers both files and folders. Returns null on Cancel. */
  private @Nullable File chooseBackup(String title) {
    Window window = over.getScene().getWindow();
    Alert question =
        ConfirmationDialogs.plainQuestion(
            texts(),
            title,
            texts().get("computers.restore.which"),
            texts().get("computers.backup.where"));
    ButtonType folder = new ButtonType(texts().get("computers.restore.folder"), ButtonData.OTHER);
    question.getButtonTypes().add(folder);
    question.initOwner(window);
    ButtonType answer = question.showAndWait().orElse(ButtonType.CANCEL);
    if (answer.equals(folder)) {
      return FileChoosers.folder(title, window);
    }
    return ConfirmationDialogs.isYes(answer)
        ? FileChoosers.open(FileChoosers.file(title), window)
        : null;
  }

  private void restore(Path file, Restore.Summary backup) {
    String title = title("computers.restore");
    String text =
        texts()
            .get(
                "computers.restore.sure",
                texts().formats().dayAndTime(backup.createdAt()),
                texts().formats().bytes(backup.bytes()));
    AtomicReference<Path> former = new AtomicReference<>();
    if (ConfirmationDialogs.ask(over, texts(), title, text, title)) {
      context
          .navigation()
          .changeLocal(
              new LocalChange(
                  title,
                  progress -> local.restore(file, context.clock().instant(), progress, former::set),
                  () ->
                      context.succeeded(
                          texts().get("computers.restore.done"),
                          texts().get("computers.restore.former", String.valueOf(former.get())))));
    }
  }

  private String title(String key) {
    return texts().get(key).replace("…", "");
  }

  private Translations texts() {
    return context.texts();
  }
}
