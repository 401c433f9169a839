package io.trainyard.desktop.page.training;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.desktop.control.FormField;
import io.trainyard.desktop.control.hyperparameter.SettingCheck.Fault;
import io.trainyard.desktop.text.HyperparameterTexts;
import io.trainyard.desktop.text.Translations;
import java.util.Optional;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;

/** The settings that every training has, each with a hint or its error. */
final class BasicFieldsGrid extends GridPane {
  private final Translations texts;
  private final NewTrainingViewModel form;
  private final FormField epochs;
  private final FormField batch;
  private final FormField rate;
  private final FormField seed;
  private final FormField name;
  private final FormField tags;

  BasicFieldsGrid(Translations texts, NewTrainingViewModel form) {
    this.texts = texts;
    this.form = form;
    HyperparameterTexts names = new HyperparameterTexts(texts);
    epochs = FormField.ofText("epochs", names.label(HyperparameterCatalog.EPOCHS), form.epochs());
    batch =
        FormField.ofText("batch", names.label(HyperparameterCatalog.BATCH_SIZE), form.batchSize());
    rate =
        FormField.ofText(
            "rate", names.label(HyperparameterCatalog.LEARNING_RATE), form.learningRate());
    seed = FormField.ofText("seed", names.label(HyperparameterCatalog.SEED), form.seed());
    name = FormField.ofText("name", texts.get("training.name"), form.name());
    tags = FormField.ofText("tags", texts.get("training.tags"), form.tags());

    setHgap(16);
    setVgap(14);
    for (int i = 0; i < 4; i++) {
      ColumnConstraints column = new ColumnConstraints();
      column.setPercentWidth(25);
      getColumnConstraints().add(column);
    }
    addRow(0, epochs, batch, rate, seed);
    add(name, 0, 1, 2, 1);
    add(tags, 2, 1, 2, 1);
  }

  void showHints(TrainingOutlook outlook, String suggestedName) {
    boolean timed = form.additional().isTimed(form.model().get());
    epochs.lookup("#epochs").setDisable(timed);
    hint(
        epochs,
        form.epochsError(),
        outlook
            .estimatedTime()
            .map(time -> timed ? texts.get("training.hint.timed") : texts.formats().expected(time))
            .orElse(texts.get("training.hint.epochs")));
    hint(
        batch,
        form.batchError(),
        form.iterationsPerEpoch()
            .map(each -> texts.get("training.hint.iterations", each))
            .orElse(texts.get("training.hint.batch")));
    hint(rate, form.rateError(), texts.get("training.hint.rate"));
    hint(
        seed,
        form.seedError(),
        texts.get(timed ? "training.hint.seedOfTimed" : "training.hint.seed"));
    hint(name, form.nameError(), texts.get("training.hint.name"));
    name.setPrompt(suggestedName);
    hint(tags, form.tagsError(), texts.get("training.hint.tags"));
  }

  private void hint(FormField box, Optional<Fault> error, String usual) {
    box.show(error.map(fault -> fault.text(texts)), usual);
  }
}
