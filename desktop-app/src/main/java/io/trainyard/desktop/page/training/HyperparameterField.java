package io.trainyard.desktop.page.training;

import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterType.Choice;
import io.trainyard.contract.run.HyperparameterType.Switch;
import io.trainyard.desktop.control.FormField;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.text.HyperparameterTexts;
import java.util.function.Function;
import javafx.beans.binding.Bindings;
import javafx.beans.property.Property;
import javafx.beans.property.StringProperty;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.util.StringConverter;

/** The control for one additional hyperparameter, with its explanation on the right. */
final class HyperparameterField extends HBox {
  private static final double WIDTH = 392;
  private static final double CONTROL_WIDTH = 150;
  private static final double CONTROL_HEIGHT = 34;

  private final HyperparameterDefinition<?> hyperparameter;
  private final ModelOption model;
  private final AdditionalSettings settings;
  private final HyperparameterTexts texts;
  private final Control control;
  private final FormField field;

  HyperparameterField(
      HyperparameterDefinition<?> hyperparameter,
      ModelOption model,
      AdditionalSettings settings,
      HyperparameterTexts texts) {
    super(14);
    this.hyperparameter = hyperparameter;
    this.model = model;
    this.settings = settings;
    this.texts = texts;
    String label = texts.label(hyperparameter);
    control = control();
    field = new FormField("setting-" + hyperparameter.key(), label, control);
    field.setMinWidth(CONTROL_WIDTH);
    field.setPrefWidth(CONTROL_WIDTH);
    Label help = LabelFactory.wrapped(texts.help(hyperparameter), "field-hint", "field-help");
    HBox.setHgrow(help, Priority.ALWAYS);
    getChildren().addAll(field, help);
    setPrefWidth(WIDTH);
    showFault();
  }

  private Control control() {
    StringProperty typed = settings.typed(hyperparameter, model);
    Object usual = settings.usual(hyperparameter, model);
    if (hyperparameter.type() instanceof Choice choice) {
      ComboBox<String> box = new ComboBox<>();
      box.getItems().setAll(settings.options(hyperparameter, choice));
      bind(typed, box.valueProperty(), new DefaultAsEmpty<>((String) usual, Function.identity()));
      return box;
    } else if (hyperparameter.type() instanceof Switch) {
      CheckBox box = new CheckBox();
      box.setMinHeight(CONTROL_HEIGHT);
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

  /** Shows what is wrong with the input, or else the allowed values. */
  void showFault() {
    field.show(
        settings.error(hyperparameter, model).map(fault -> fault.text(texts.texts())),
        isTyped() ? texts.allowed(hyperparameter.type()) : "");
    control.setAccessibleHelp(texts.help(hyperparameter) + " " + control.getAccessibleHelp());
  }

  private boolean isTyped() {
    return !(hyperparameter.type() instanceof Choice || hyperparameter.type() instanceof Switch);
  }
}
