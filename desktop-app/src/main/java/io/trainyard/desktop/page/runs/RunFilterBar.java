package io.trainyard.desktop.page.runs;

import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.shared.runs.FieldTexts;
import io.trainyard.desktop.text.DisplayedState;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import org.jspecify.annotations.Nullable;

/** Filters the runs table by text, project, state, model, dataset, tag, archive and any column. */
final class RunFilterBar extends FlowPane {
  private final Translations texts;
  private final RunTexts runTexts;
  private final Consumer<RunFilter> onChange;
  private final TextField text = new TextField();
  private final MenuButton state;
  private final MenuButton model;
  private final MenuButton dataset;
  private final MenuButton tag;
  private final MenuButton archived;
  private final MenuButton project;
  private final FieldTexts names;
  private final Map<String, ConditionChip> conditions = new HashMap<>();
  private RunFilter filter = RunFilter.ALL;

  /** The snapshot has the datasets and tags to choose from. */
  RunFilterBar(FieldTexts names, Supplier<ClusterSnapshot> snapshot, Consumer<RunFilter> onChange) {
    super(6, 6);
    this.names = names;
    this.texts = names.texts();
    this.runTexts = new RunTexts(texts);
    this.onChange = onChange;
    state =
        chip(() ->
            items(Stream.of(DisplayedState.values()), runTexts::state, v -> filter.withState(v)));
    model = chip(this::modelItems);
    dataset =
        chip(() ->
            items(
                snapshot.get().runs().stream()
                    .map(snapshot.get().datasets()::of)
                    .filter(name -> !name.isEmpty())
                    .distinct()
                    .sorted(),
                name -> name,
                v -> filter.withDataset(v)));
    tag =
        chip(() ->
            items(
                snapshot.get().runs().stream()
                    .flatMap(run -> run.tags().stream())
                    .distinct()
                    .sorted(),
                name -> name,
                v -> filter.withTag(v)));
    archived = chip(this::archivedItems);
    project =
        chip(() ->
            items(
                snapshot.get().runs().stream()
                    .flatMap(run -> Stream.ofNullable(run.project()))
                    .distinct()
                    .sorted(),
                name -> name,
                v -> filter.withProject(v)));
    project.setId("runs-project");
    text.setPromptText(texts.get("runs.filterText"));
    text.setAccessibleText(texts.get("runs.filterText"));
    text.setPrefWidth(130);
    text.setMinWidth(90);
    text.setId("runs-filter");
    text.setStyle("-fx-min-height: 27; -fx-pref-height: 27; -fx-font-size: 12px;");
    text.textProperty().addListener((o, before, now) -> set(filter.withText(now)));
    getChildren().addAll(text, state, model, dataset, tag, archived);
    setMinWidth(0);
    setAlignment(Pos.CENTER_LEFT);
    updateLabels();
  }

  RunFilter filter() {
    return filter;
  }

  /** The page shows this chip apart from the others, and always. */
  MenuButton projectChip() {
    return project;
  }

  /** Lets the user type a condition on this field. */
  void addCondition(RunField field) {
    set(filter.withCondition(field.id(), filter.where().getOrDefault(field.id(), "")));
    Objects.requireNonNull(conditions.get(field.id())).focusInput();
  }

  private void updateConditions() {
    for (String id : Set.copyOf(conditions.keySet())) {
      if (!filter.where().containsKey(id)) {
        getChildren().remove(conditions.remove(id));
      }
    }
    filter
        .where()
        .forEach((id, typed) -> conditions.computeIfAbsent(id, any -> conditionChip(id, typed)));
  }

  private ConditionChip conditionChip(String id, String typed) {
    ConditionChip chip =
        new ConditionChip(
            names, RunField.parse(id), typed, now -> set(filter.withCondition(id, now)));
    getChildren().add(chip);
    return chip;
  }

  void show(RunFilter other) {
    text.setText(other.text());
    set(other);
  }

  private void set(RunFilter other) {
    filter = other;
    updateLabels();
    updateConditions();
    onChange.accept(other);
  }

  static MenuButton chip(Supplier<List<MenuItem>> items) {
    MenuButton chip = new MenuButton();
    chip.getStyleClass().add("chip");
    chip.setMnemonicParsing(false);
    Buttons.fillOnShowing(chip, items);
    chip.setMinWidth(MenuButton.USE_PREF_SIZE);
    return chip;
  }

  /** One item for each value, after one that removes the filter. */
  private <T> List<MenuItem> items(
      Stream<T> values, Function<T, String> title, Function<@Nullable T, RunFilter> with) {
    List<MenuItem> items = new ArrayList<>();
    items.add(item(texts.get("runs.any"), () -> with.apply(null)));
    values.forEach(value -> items.add(item(title.apply(value), () -> with.apply(value))));
    return items;
  }

  private MenuItem item(String title, Supplier<RunFilter> next) {
    return Buttons.menuItem(title, () -> set(next.get()));
  }

  private List<MenuItem> modelItems() {
    List<MenuItem> items =
        items(ModelOption.all().stream(), v -> v.title(texts), v -> filter.withModel(v));
    items.add(item(texts.get("script.kind"), () -> filter.withScripts()));
    return items;
  }

  private List<MenuItem> archivedItems() {
    return List.of(
        item(texts.get("runs.current"), () -> filter.withArchived(false)),
        item(texts.get("runs.away"), () -> filter.withArchived(true)));
  }

  private void updateLabels() {
    String any = texts.get("runs.any");
    DisplayedState chosen = filter.state();
    ModelOption kind = filter.model();
    chip(state, "runs.chip.state", chosen == null ? null : runTexts.state(chosen), any);
    String scripts = filter.onlyScripts() ? texts.get("script.kind") : null;
    chip(model, "runs.chip.model", kind == null ? scripts : kind.title(texts), any);
    chip(dataset, "runs.chip.dataset", filter.dataset(), any);
    chip(project, "runs.chip.project", filter.project(), any);
    chip(tag, "runs.chip.tag", filter.tag(), any);
    archived.setText(texts.get(filter.archived() ? "runs.away" : "runs.current"));
    Nodes.mark(archived, "on", filter.archived());
  }

  private void chip(MenuButton chip, String key, @Nullable String value, String any) {
    chip.setText(texts.get(key, value == null ? any : value));
    Nodes.mark(chip, "on", value != null);
  }
}
