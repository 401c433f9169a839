package io.trainyard.desktop.page.training;

import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterType.Choice;
import io.trainyard.contract.run.HyperparameterType.Switch;
import io.trainyard.desktop.control.ErrorMark;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.text.HyperparameterTexts;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.binding.Bindings;
import javafx.beans.property.Property;
import javafx.beans.property.StringProperty;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.util.Duration;
import javafx.util.StringConverter;

/** The control for one additional hyperparameter, in one line with its name and a hint. */
final class HyperparameterField extends HBox {
  private static final double NAME_WIDTH = 130;
  private static final double CONTROL_WIDTH = 170;
  private static final double HELP_WIDTH = 420;

  private final HyperparameterDefinition<?> hyperparameter;
  private final ModelOption model;
  private final AdditionalSettings settings;
  private final HyperparameterTexts texts;
  private final Control control;
  private final Label note = LabelFactory.wrapped("", "field-hint");

  HyperparameterField(
      HyperparameterDefinition<?> hyperparameter,
      ModelOption model,
      AdditionalSettings settings,
      HyperparameterTexts texts) {
    super(12);
    this.hyperparameter = hyperparameter;
    this.model = model;
    this.settings = settings;
    this.texts = texts;
    control = control();
    control.setId("setting-" + hyperparameter.key());
    Nodes.fixWidth(control, CONTROL_WIDTH);
    Label name = LabelFactory.of(texts.label(hyperparameter), "field-label");
    name.setLabelFor(control);
    Nodes.fixWidth(name, NAME_WIDTH);
    Nodes.fillWidth(note);
    Tooltip help = new Tooltip(texts.help(hyperparameter));
    help.setWrapText(true);
    help.setMaxWidth(HELP_WIDTH);
    help.setShowDuration(Duration.INDEFINITE);
    Tooltip.install(this, help);
    getChildren().addAll(name, control, note);
    getStyleClass().add("setting");
    showFault();
  }

  private Control control() {
    StringProperty typed = settings.typed(hyperparameter, model);
    Object usual = settings.usual(hyperparameter, model);
    if (hyperparameter.type() instanceof Choice) {
      ComboBox<String> box = new ComboBox<>();
      box.getItems().setAll(settings.options(hyperparameter, model));
      bind(typed, box.valueProperty(), new DefaultAsEmpty<>((String) usual, Function.identity()));
      return box;
    } else if (hyperparameter.type() instanceof Switch) {
      CheckBox box = new CheckBox();
      bind(typed, box.selectedProperty(), new DefaultAsEmpty<>((Boolean) usual, Boolean::valueOf));
      return box;
    }
    TextField box = new TextField();
    box.setPromptText(texts.value(usual));
    box.textProperty().bindBidirectional(typed);
    return box;
  }

  private static <T> void bind(
      StringProperty typed, Property<T> selected, StringConverter<T> converter) {
    selected.setValue(converter.fromString(typed.get()));
    Bindings.bindBidirectional(typed, selected, converter);
  }

  /** Converts the default value to an empty text, and back. */
  private static final class DefaultAsEmpty<T> extends StringConverter<T> {
    private final T usual;
    private final Function<String, T> parse;

    DefaultAsEmpty(T usual, Function<String, T> parse) {
      this.usual = usual;
      this.parse = parse;
    }

    @Override
    public String toString(T chosen) {
      return chosen.equals(usual) ? "" : chosen.toString();
    }

    @Override
    public T fromString(String typed) {
      return typed.isEmpty() ? usual : parse.apply(typed);
    }
  }

  /** Shows what is wrong with the input, or else the hint. */
  void showFault() {
    Optional<String> error =
        settings.error(hyperparameter, model).map(fault -> fault.text(texts.texts()));
    ErrorMark.show(control, note, error, texts.hint(hyperparameter));
    control.setAccessibleHelp(error.orElseGet(() -> texts.help(hyperparameter)));
  }
}
