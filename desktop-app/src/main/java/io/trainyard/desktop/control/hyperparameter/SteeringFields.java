package io.trainyard.desktop.control.hyperparameter;

import io.trainyard.contract.internal.facts.TrainingSentences;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.contract.run.Steering;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.hyperparameter.SettingCheck.Fault;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;

/**
 * The input fields for steering a run. They start empty and show the current settings as prompts,
 * so that users change only what they type.
 */
public final class SteeringFields {
  /** A learning rate that grows by more than this factor at once often ruins the weights. */
  private static final double LARGEST_USUAL_RAISE = 10;

  private final Translations texts;
  private final double currentRate;
  private final CheckBox anyway = new CheckBox();
  private final int begunEpochs;
  private final Optional<Fault> endsClock;
  private final TextField rate = new TextField();
  private final TextField epochs = new TextField();
  private final Label hint = LabelFactory.wrapped("", "field-hint", "wrong");
  private final BooleanBinding unusable;

  public SteeringFields(Translations texts, RunView run) {
    this.texts = texts;
    this.begunEpochs = run.training().begunEpochs();
    this.endsClock =
        Optional.of(new Fault("run.steer.endsClock", List.of(), false))
            .filter(any -> RunTexts.followsClock(run));
    this.currentRate =
        steered(run, SteerKey.LEARNING_RATE)
            .orElse(run.training().hyperparameters().learningRate());
    rate.setPromptText(texts.formats().shortest(currentRate));
    int inAll =
        steered(run, SteerKey.EPOCHS)
            .map(Double::intValue)
            .orElse(TrainingSentences.plannedEpochs(run));
    epochs.setPromptText(Integer.toString(inAll));
    unusable =
        Bindings.createBooleanBinding(
            this::isUnusable,
            rate.textProperty(),
            epochs.textProperty(),
            anyway.selectedProperty());
    anyway.setText(texts.get("run.steer.anyway"));
    anyway.setMinWidth(CheckBox.USE_PREF_SIZE);
    Nodes.showWhile(anyway, Bindings.createBooleanBinding(this::isRisky, rate.textProperty()));
    rate.textProperty().addListener((o, before, now) -> anyway.setSelected(false));
    hint.textProperty()
        .bind(
            Bindings.createStringBinding(
                this::hintText, rate.textProperty(), epochs.textProperty()));
  }

  /** Returns the value that was last requested for this setting. */
  private static Optional<Double> steered(RunView run, SteerKey key) {
    return run.steering().stream()
        .filter(steering -> steering.key() == key)
        .reduce((earlier, later) -> later)
        .map(Steering::value);
  }

  public TextField rate() {
    return rate;
  }

  public TextField epochs() {
    return epochs;
  }

  /** Says what is wrong or unusual, while the user types. */
  public Label hint() {
    return hint;
  }

  /** Appears for a risky rate, which can be sent only once it is ticked. */
  public CheckBox anyway() {
    return anyway;
  }

  /** Whether there is nothing to send, an invalid value, or a risk that is not accepted. */
  public BooleanBinding unusable() {
    return unusable;
  }

  private boolean isUnusable() {
    return (isEmpty(rate) && isEmpty(epochs))
        || faults().stream().anyMatch(Fault::blocking)
        || (isRisky() && !anyway.isSelected());
  }

  private boolean isRisky() {
    return rateFault().filter(fault -> !fault.blocking()).isPresent();
  }

  private Optional<Fault> rateFault() {
    return isEmpty(rate)
        ? Optional.empty()
        : SettingCheck.learningRate(rate.getText()).or(this::largeRaise);
  }

  private Optional<Fault> largeRaise() {
    long factor = Math.round(LocalFormats.parse(rate.getText()) / currentRate);
    return factor > LARGEST_USUAL_RAISE
        ? Optional.of(new Fault("run.steer.largeRaise", List.of(factor), false))
        : Optional.empty();
  }

  private String hintText() {
    // What prevents the request is more important than a warning.
    return faults().stream()
        .max(Comparator.comparing(Fault::blocking))
        .map(fault -> fault.text(texts))
        .orElse("");
  }

  private List<Fault> faults() {
    return Stream.of(
            rateFault(),
            isEmpty(epochs)
                ? Optional.<Fault>empty()
                : SettingCheck.epochs(epochs.getText(), begunEpochs).or(() -> endsClock))
        .flatMap(Optional::stream)
        .toList();
  }

  private static boolean isEmpty(TextField field) {
    return field.getText().isBlank();
  }

  /** The request with only the settings that were entered. Call it only if it is usable. */
  public SteerRequest request() {
    return new SteerRequest(
        isEmpty(rate) ? null : LocalFormats.parse(rate.getText()),
        isEmpty(epochs) ? null : Integer.valueOf(epochs.getText().strip()));
  }
}
