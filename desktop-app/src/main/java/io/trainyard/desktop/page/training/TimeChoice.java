package io.trainyard.desktop.page.training;

import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.FormField;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.StringProperty;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;

/** Offers Quick, Standard and Best, each with its time, and a field for another time. */
final class TimeChoice extends HBox {
  static final List<String> WORDS = List.of(TimeText.QUICK, TimeText.STANDARD, TimeText.BEST);

  private final Translations texts;
  private final NewTrainingViewModel form;
  private final StringProperty typed;
  private final Map<String, ToggleButton> buttons = new LinkedHashMap<>();
  private final TextField own = new TextField();
  private final FormField ownField;

  TimeChoice(Translations texts, NewTrainingViewModel form) {
    super(10);
    this.texts = texts;
    this.form = form;
    typed = form.additional().time();
    WORDS.forEach(this::addButton);
    ownField = new FormField("own-time", texts.get("training.budget.own"), own);
    ownField.setPrompt("30m");
    Nodes.fixWidth(ownField, 170);
    own.textProperty().addListener((o, before, now) -> ownChanged(now));
    getChildren().add(ownField);
    getStyleClass().addAll("card", "time-choice");
    setId("time-choice");
    setMinHeight(USE_PREF_SIZE);
    Nodes.collapseIfHidden(this);
  }

  private void addButton(String word) {
    ToggleButton button = Buttons.toggle("time-" + word, "");
    button.setOnAction(event -> {
      button.setSelected(true);
      typed.set(word.equals(TimeText.STANDARD) ? "" : word);
    });
    Nodes.fillWidth(button);
    Nodes.collapseIfHidden(button);
    buttons.put(word, button);
    getChildren().add(button);
  }

  private void ownChanged(String text) {
    // A button clears the field, which must not undo its choice.
    if (!text.isEmpty() || !WORDS.contains(typed.get())) {
      typed.set(text);
    }
  }

  /** Hides what the master would give no time, unless the user has chosen it. */
  void show(CardNetworks networks) {
    ModelOption model = form.model().get();
    boolean applies =
        networks.withTime(TimeText.BEST).filter(NetworkPreview::hasTimeBudget).isPresent();
    setVisible(form.additional().offersTime(model) && (applies || !typed.get().isEmpty()));
    String chosen = typed.get().isBlank() ? TimeText.STANDARD : typed.get();
    buttons.forEach((word, button) -> {
      Optional<NetworkPreview> preview =
          networks
              .withTime(word)
              .filter(run -> word.equals(TimeText.STANDARD) || run.hasTimeBudget());
      button.setSelected(word.equals(chosen));
      button.setVisible(
          preview.isPresent() || word.equals(chosen) || word.equals(TimeText.STANDARD));
      button.setText(texts.get("training.budget." + word, preview.map(this::time).orElse("")));
    });
    showOwn(model);
  }

  private void showOwn(ModelOption model) {
    if (!own.getText().equals(typed.get())) {
      own.setText(WORDS.contains(typed.get()) ? "" : typed.get());
    }
    ownField.show(
        form.additional()
            .error(HyperparameterCatalog.TIME, model)
            .map(any -> texts.get("training.fault.time")),
        texts.get("training.hint.time"));
  }

  /** Quick and Standard may both take "under a minute". */
  private String time(NetworkPreview preview) {
    Duration time = Duration.ofSeconds(preview.expectedSeconds());
    return time.toMinutes() == 0 ? texts.formats().duration(time) : texts.formats().expected(time);
  }
}
