package io.trainyard.desktop.shared.script;

import io.trainyard.contract.script.RankOptions;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** The part of the form that spreads a script over several workers. */
final class RanksField extends VBox {
  RanksField(Translations texts, ScriptViewModel model) {
    super(5);
    ComboBox<Integer> count = new ComboBox<>();
    count.setId("script-workers");
    count.getItems().setAll(IntStream.rangeClosed(1, RankOptions.MAX_RANKS).boxed().toList());
    count.valueProperty().bindBidirectional(model.workers);
    count.setAccessibleText(texts.get("script.form.workers"));
    count.setMinWidth(USE_PREF_SIZE);
    CheckBox restarts = new CheckBox(texts.get("script.form.restarts", ScriptViewModel.RESTARTS));
    restarts.selectedProperty().bindBidirectional(model.restarts);
    CheckBox saving = new CheckBox(texts.get("script.form.saveTraffic"));
    saving.selectedProperty().bindBidirectional(model.saveTraffic);
    for (CheckBox option : List.of(restarts, saving)) {
      option.setWrapText(true);
      // They keep their room, because the dialog does not grow.
      option.disableProperty().bind(model.workers.isEqualTo(1));
    }
    // A run with the files of an earlier one also has its workers.
    disableProperty().bind(model.folder.isNull());
    Label hint = LabelFactory.wrapped(texts.get("script.form.workers.hint"), "field-hint");
    getChildren()
        .addAll(
            LabelFactory.of(texts.get("script.form.workers"), "field-label"),
            LabelFactory.line(12, count, hint),
            restarts,
            saving);
  }
}
