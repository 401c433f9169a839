package io.trainyard.desktop.page.models;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ModelLabel;
import io.trainyard.desktop.control.ConfirmationDialogs;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import javafx.scene.control.Alert;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextInputDialog;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** The menu items for one model and their actions. Use it on the JavaFX thread. */
final class ModelCommands {
  private final PageContext context;
  private final Translations texts;
  private final ModelsViewModel viewModel;
  private final Supplier<Window> window;

  /**
   * Creates the commands.
   *
   * @param window the owner of dialogs, looked up when a dialog opens
   */
  ModelCommands(PageContext context, ModelsViewModel viewModel, Supplier<Window> window) {
    this.context = context;
    this.texts = context.texts();
    this.viewModel = viewModel;
    this.window = window;
  }

  /** The items for this model; without a model, a disabled hint. */
  List<MenuItem> items(@Nullable ModelRow row) {
    if (row == null) {
      MenuItem none = new MenuItem(texts.get("models.chooseFirst"));
      none.setDisable(true);
      return List.of(none);
    }
    List<MenuItem> items = new ArrayList<>();

    items.add(item(texts.get("models.openRun"), () -> context.navigation().openRun(row.runId())));
    if (!row.learning()) {
      items.add(item(texts.get("models.label"), () -> label(row)));
      for (String label : row.labels()) {
        String title = texts.get("models.unlabel", label);
        items.add(item(title, () -> viewModel.unlabel(row, label, title)));
      }
      items.add(item(texts.get("models.remove"), () -> remove(row)));
    }
    return items;
  }

  private static MenuItem item(String text, Runnable action) {
    MenuItem item = new MenuItem(text);
    item.setOnAction(event -> action.run());
    return item;
  }

  private void label(ModelRow row) {
    TextInputDialog dialog = new TextInputDialog("production");
    dialog.initOwner(window.get());
    dialog.setGraphic(null);
    dialog.setTitle(texts.get("models.label"));
    dialog.setHeaderText(texts.get("models.labelThis", row.name()));
    dialog.setContentText(texts.get("models.labelHint"));
    ConfirmationDialogs.setAnswers(texts, dialog.getDialogPane(), texts.get("models.labelYes"));
    dialog
        .showAndWait()
        .ifPresent(
            label -> {
              String title = texts.get("models.labelled", row.name(), label);
              try {
                viewModel.label(row, ModelLabel.check(label.strip()), title);
              } catch (TrainyardException e) {
                context.notifications().failed(title, e);
              }
            });
  }

  private void remove(ModelRow row) {
    String title = texts.get("models.removeThis", row.name());
    Alert question =
        ConfirmationDialogs.question(
            texts, title, texts.get("models.removeHint"), texts.get("models.removeYes"));
    question.initOwner(window.get());
    if (question.showAndWait().filter(ConfirmationDialogs::isYes).isPresent()) {
      viewModel.remove(row, title);
    }
  }
}
