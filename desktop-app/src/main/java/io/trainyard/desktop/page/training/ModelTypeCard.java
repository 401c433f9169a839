package io.trainyard.desktop.page.training;

import static io.trainyard.contract.run.HyperparameterCatalog.FILTERS;
import static io.trainyard.contract.run.HyperparameterCatalog.UNITS;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.desktop.control.ClickableNode;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.text.HyperparameterTexts;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.geometry.VPos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** A selectable model with its diagram, purpose and size. */
final class ModelTypeCard extends VBox {
  private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
  private static final double PALE = 0.3;

  private final ModelOption model;
  private final Translations texts;
  private final StackPane diagram = new StackPane();
  private final Label name;
  private final Label kind = LabelFactory.caption("");
  private final Label recommended;
  private final Label text = LabelFactory.wrapped("", "muted");
  private final Label size = LabelFactory.wrapped("", "caption");
  private final Label time = LabelFactory.caption("");
  private List<List<Integer>> network = List.of();
  private String purpose = "";

  ModelTypeCard(ModelOption model, Translations texts, Runnable choose) {
    getStyleClass().addAll("card", "pickable");
    setSpacing(4);
    this.model = model;
    this.texts = texts;
    name =
        LabelFactory.strong(
            model.pretrained() ? texts.get("training.pretrained") : model.type().name());
    recommended = LabelFactory.of(texts.get("training.recommended"), "recommended");
    Nodes.collapseIfHidden(recommended);
    FlowPane heading = new FlowPane(8, 0, name, kind);
    heading.setRowValignment(VPos.BASELINE);
    getChildren().addAll(diagram, heading, text, size, new FlowPane(8, 0, recommended, time));
    Nodes.fillWidth(this);
    setPrefWidth(320);
    setMinWidth(0);
    setId(
        "model-"
            + (model.pretrained() ? "pretrained" : model.type().name().toLowerCase(Locale.ROOT)));
    ClickableNode.makeClickable(this, name.getText(), choose);
    setAccessibleRole(AccessibleRole.RADIO_BUTTON);
    Nodes.collapseIfHidden(this);
  }

  /** Draws and describes the network. Its accuracy and size are known only for MNIST. */
  void showNetwork(AdditionalSettings settings, boolean mnist) {
    List<Integer> units = settings.value(UNITS, model);
    List<Integer> filters = model.has(FILTERS) ? settings.value(FILTERS, model) : List.of();
    if (!List.of(units, filters).equals(network)) {
      network = List.of(units, filters);
      diagram.getChildren().setAll(NetworkDiagram.of(model, units, filters));
    }
    Map<String, Object> layers =
        filters.isEmpty()
            ? Map.of(UNITS.key(), units)
            : Map.of(UNITS.key(), units, FILTERS.key(), filters);
    String summary = new HyperparameterTexts(texts).summary(layers);
    boolean usual = Collections.disjoint(settings.request(model).keySet(), layers.keySet());
    settings
        .encoder(model)
        .ifPresentOrElse(
            encoder -> describe(encoder, summary), () -> describe(summary, mnist && usual));
  }

  private void describe(Encoder encoder, String layers) {
    kind.setText(encoder.key());
    purpose = texts.of("training.pretrained.", encoder.input());
    size.setText(
        layers + " · " + texts.get("training.weights", texts.formats().bytes(encoder.bytes())));
  }

  private void describe(String layers, boolean measured) {
    ModelType type = model.type();
    Locale language = texts.locale();
    kind.setText(type.label(language));
    int epochs = Hyperparameters.defaultsOf(type).epochs();
    purpose =
        type.help(language)
            + (measured
                ? " "
                    + texts.get(
                        "training.accuracy",
                        texts.formats().percent(type.mnistAccuracy()).replace(' ', '\u00a0'),
                        epochs)
                : "");
    size.setText(measured ? texts.get("training.size", type.mnistParameters()) : layers);
  }

  void showTime(Optional<Duration> expected) {
    time.setText(expected.map(known -> texts.formats().expected(known)).orElse(""));
  }

  void setRecommended(boolean best) {
    recommended.setVisible(best);
  }

  void setSelected(boolean chosen) {
    pseudoClassStateChanged(SELECTED, chosen);
  }

  /** Greys the card and says why, if there is a reason against the model. */
  void setUnsuitable(Optional<String> reason) {
    boolean suitable = reason.isEmpty();
    text.setText(reason.orElse(purpose));
    diagram.setOpacity(suitable ? 1 : PALE);
    size.setVisible(suitable);
    setFocusTraversable(suitable);
    String title = name.getText() + ", " + kind.getText();
    setAccessibleText(suitable ? title : title + ", " + reason.get());
    Nodes.mark(this, "unsuitable", !suitable);
  }
}
