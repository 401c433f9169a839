package io.trainyard.desktop.page.training;

import static io.trainyard.contract.run.HyperparameterCatalog.FILTERS;
import static io.trainyard.contract.run.HyperparameterCatalog.LAYERS;
import static io.trainyard.contract.run.HyperparameterCatalog.TIME;
import static io.trainyard.contract.run.HyperparameterCatalog.UNITS;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.internal.layers.LayerPreset;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ClickableNode;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.shared.network.NetworkDiagram;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.geometry.VPos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** A selectable model with its diagram, purpose and size. */
final class ModelTypeCard extends VBox {
  private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
  private static final double PALE = 0.3;
  private static final double DIAGRAM_HEIGHT = 92;

  private final ModelOption model;
  private final Translations texts;
  private final NetworkDiagram diagram;
  private final Button edit;
  private final Label name;
  private final Label kind = LabelFactory.caption("");
  private final Label recommended;
  private final Label text = LabelFactory.wrapped("", "muted");
  private final Label size = LabelFactory.wrapped("", "caption");
  private final Label time = LabelFactory.caption("");

  private String purpose = "";
  private boolean editable;

  ModelTypeCard(ModelOption model, Translations texts, Runnable choose, Runnable editLayers) {
    getStyleClass().addAll("card", "pickable");
    setSpacing(4);
    this.model = model;
    this.texts = texts;
    name = LabelFactory.strong(model.title(texts));
    recommended = LabelFactory.of(texts.get("training.recommended"), "recommended");
    Nodes.collapseIfHidden(recommended);
    diagram = new NetworkDiagram(model.type(), model.pretrained());
    diagram.setMinHeight(DIAGRAM_HEIGHT);
    edit = Buttons.small(texts.get("layers.edit"), editLayers);
    edit.getStyleClass().add("edit-layers");
    edit.setAccessibleText(edit.getText() + ", " + name.getText());
    FlowPane verdict = new FlowPane(8, 0, recommended, time);
    setVgrow(verdict, Priority.ALWAYS);
    FlowPane heading = new FlowPane(8, 0, name, kind);
    heading.setRowValignment(VPos.BASELINE);
    getChildren().addAll(diagram, heading, text, size, verdict, edit);
    Nodes.fillWidth(this);
    setPrefWidth(320);
    setMinWidth(0);
    setId("model-" + model.kind(LabelPresenters.USUAL));
    ClickableNode.makeClickable(this, name.getText(), choose);
    setAccessibleRole(AccessibleRole.RADIO_BUTTON);
    Nodes.collapseIfHidden(this);
  }

  /** Draws and describes the network. Its accuracy is known only for MNIST. */
  void showNetwork(AdditionalSettings settings, CardNetworks networks, boolean mnist) {
    Optional<NetworkPreview> network = networks.of(model);
    diagram.show(
        network.map(NetworkPreview::inputShape).orElse(List.of()),
        network.map(NetworkPreview::table).orElse(List.of()));
    Optional<String> own =
        networks
            .ownLayers(model)
            .map(
                layers -> LayerPreset.named(layers).isPresent() ? layers : texts.get("layers.own"));
    Optional<String> parameters =
        network.map(it -> texts.get("layers.parameters", it.parameters()));
    String facts =
        Stream.of(own, parameters).flatMap(Optional::stream).collect(Collectors.joining(" · "));
    boolean usual =
        Collections.disjoint(
            settings.changed(model).keySet(),
            List.of(UNITS.key(), FILTERS.key(), LAYERS.key(), TIME.key()));
    editable = !settings.fineTunes(model);
    settings
        .encoder(model)
        .ifPresentOrElse(
            encoder -> describe(encoder, facts), () -> describe(facts, mnist && usual));
  }

  private void describe(Encoder encoder, String facts) {
    kind.setText(encoder.key());
    purpose = texts.of("training.pretrained.", encoder.input());
    String bytes = texts.formats().bytes(encoder.bytes()).replace(' ', '\u00a0');
    String weights = texts.get("training.weights", bytes);
    size.setText(facts.isEmpty() ? weights : facts + " · " + weights);
  }

  private void describe(String facts, boolean measured) {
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
    size.setText(
        measured && facts.isEmpty() ? texts.get("training.size", type.mnistParameters()) : facts);
  }

  /** Renames the pretrained model after {@link #showNetwork}. A detector has fixed layers. */
  void setDetector(boolean detects) {
    if (model.pretrained()) {
      name.setText(texts.get(detects ? "training.detector" : "training.pretrained"));
      purpose = detects ? texts.get("training.detector.purpose") : purpose;
      editable &= !detects;
      edit.setManaged(!detects);
    }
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
    edit.setVisible(suitable && editable);
    setFocusTraversable(suitable);
    String title = name.getText() + ", " + kind.getText();
    setAccessibleText(suitable ? title : title + ", " + reason.get());
    Nodes.mark(this, "unsuitable", !suitable);
  }
}
