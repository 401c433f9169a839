package io.trainyard.desktop.page.training;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterDefinition.Group;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.preferences.DesktopSettingsStore;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.text.HyperparameterTexts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2AL;

/**
 * The collapsible part of the form with the additional hyperparameters, by group. While it is
 * closed, it names those that differ from their defaults.
 */
final class AdditionalSettingsSection extends VBox {
  private static final String VIEW = "training.view";

  private final HyperparameterTexts texts;
  private final AdditionalSettings settings;
  private final ToggleButton toggle = new ToggleButton();
  private final FontIcon arrow = new FontIcon(Material2AL.CHEVRON_RIGHT);
  private final Label summary = LabelFactory.of("", "caption");
  private final Button suggest = new Button();
  private final Tooltip suggested = new Tooltip();
  private final VBox groups = new VBox(12);
  private final List<HyperparameterField> fields = new ArrayList<>();
  private List<HyperparameterDefinition<?>> shown = List.of();
  private List<?> shownDefaults = List.of();
  private @Nullable ModelOption shownFor;

  /** What desktop.json remembers. */
  private record SavedView(boolean open) {}

  AdditionalSettingsSection(
      HyperparameterTexts texts, AdditionalSettings settings, DesktopSettingsStore preferences) {
    super(14);
    this.texts = texts;
    this.settings = settings;
    Nodes.collapseIfHidden(groups);
    getChildren().addAll(head(preferences), groups);
    showOpen(toggle.isSelected());
  }

  private Node head(DesktopSettingsStore preferences) {
    toggle.setText(texts.texts().get("training.more"));
    toggle.setGraphic(arrow);
    toggle.setId("more-settings");
    toggle.getStyleClass().add("expander");
    toggle.setMinWidth(USE_PREF_SIZE);
    toggle.setSelected(preferences.view(VIEW, SavedView.class, new SavedView(false)).open());
    toggle.selectedProperty().addListener((o, before, open) -> showOpen(open));
    toggle.setOnAction(event -> preferences.remember(VIEW, new SavedView(toggle.isSelected())));
    summary.setMinWidth(0);
    Nodes.fillWidth(summary);
    suggest.setText(texts.texts().get("training.suggest"));
    suggest.setId("suggest");
    suggest.getStyleClass().add("small");
    suggest.setMinWidth(USE_PREF_SIZE);
    suggest.setTooltip(suggested);
    suggest.setOnAction(event -> useSuggestions());
    Nodes.collapseIfHidden(suggest);
    return LabelFactory.line(8, toggle, summary, suggest);
  }

  private void showOpen(boolean open) {
    arrow.setIconCode(open ? Material2AL.EXPAND_MORE : Material2AL.CHEVRON_RIGHT);
    groups.setVisible(open);
    summary.setVisible(!open);
  }

  private void useSuggestions() {
    ModelOption model = shownFor;
    if (model != null) {
      settings.set(settings.suggestions(model), model);
    }
  }

  /** Shows the fields for a model type and the chosen dataset, and what is wrong with them. */
  void refresh(ModelOption model) {
    // The cards of the model types edit the layers, and the time has its own card.
    List<HyperparameterDefinition<?>> offered =
        settings.offered(model).stream()
            .filter(definition -> definition != HyperparameterCatalog.LAYERS)
            .filter(definition -> definition != HyperparameterCatalog.TIME)
            .toList();
    List<?> defaults =
        offered.stream()
            .map(definition ->
                List.of(settings.usual(definition, model), settings.options(definition, model)))
            .toList();
    if (!model.equals(shownFor) || !offered.equals(shown) || !defaults.equals(shownDefaults)) {
      shownDefaults = defaults;
      shown = offered;
      shownFor = model;
      build(model);
    }
    fields.forEach(HyperparameterField::showFault);
    Map<String, Object> suggestions = settings.suggestions(model);
    suggest.setVisible(!suggestions.isEmpty());
    suggested.setText(texts.summary(suggestions));
    String faults = faults(model);
    summary.getStyleClass().setAll("label", faults.isEmpty() ? "caption" : "danger-text");
    summary.setText(faults.isEmpty() ? texts.summary(settings.request(model)) : faults);
  }

  private String faults(ModelOption model) {
    return shown.stream()
        .filter(definition -> settings.error(definition, model).isPresent())
        .map(definition -> texts.label(definition) + " " + settings.typed(definition, model).get())
        .collect(Collectors.joining(" · "));
  }

  /** Builds the fields anew. The one that has caused it, such as the encoder, keeps the focus. */
  private void build(ModelOption model) {
    Optional<String> focused =
        Optional.ofNullable(getScene()).map(Scene::getFocusOwner).map(Node::getId);
    fields.clear();
    groups.getChildren().clear();
    for (Group group : Group.values()) {
      List<HyperparameterField> members =
          shown.stream()
              .filter(definition -> definition.group() == group)
              .map(definition -> new HyperparameterField(definition, model, settings, texts))
              .toList();
      if (!members.isEmpty()) {
        fields.addAll(members);
        groups.getChildren().add(group(group, members));
      }
    }
    focused.map(id -> groups.lookup("#" + id)).ifPresent(Node::requestFocus);
  }

  private Node group(Group group, List<HyperparameterField> members) {
    String title = texts.texts().of("training.group.", group);
    VBox lines = new VBox(4, LabelFactory.strong(title));
    lines.getChildren().addAll(members);
    return lines;
  }
}
