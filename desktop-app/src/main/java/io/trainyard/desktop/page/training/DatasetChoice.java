package io.trainyard.desktop.page.training;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.shared.choice.ModelOptions;
import io.trainyard.desktop.shared.choice.NewestDataset;
import io.trainyard.desktop.shared.dataset.DatasetApi;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import org.controlsfx.control.PrefixSelectionComboBox;

/**
 * The choice of a dataset, with its size. Loads the defaults that fit each chosen dataset into the
 * form.
 */
final class DatasetChoice extends HBox {
  private static final double BOX_WIDTH = 220;

  private final PageContext context;
  private final DatasetApi api;
  private final Translations texts;
  private final NewTrainingViewModel form;
  private final Runnable onChange;
  private final ComboBox<String> box = new PrefixSelectionComboBox<>();
  private final Label facts = LabelFactory.wrapped("", "caption");
  private final Label choice = LabelFactory.optional("muted");
  private final NewestDataset newest = new NewestDataset();
  private final Selection selection = new Selection();
  private List<DatasetView> stored = List.of();
  private boolean loaded;

  /** Whether a dataset was chosen for this visit of the page. */
  private boolean settled;

  private boolean awaitsDefaults;
  private boolean defaultsFailed;

  /** {@code onChange} is called when datasets or defaults have been loaded. */
  DatasetChoice(PageContext context, NewTrainingViewModel form, Runnable onChange) {
    super(12);
    this.context = context;
    this.texts = context.texts();
    this.api = new DatasetApi(context.connection());
    this.form = form;
    this.onChange = onChange;
    Label title = LabelFactory.of(texts.get("training.dataset"), "card-title");
    title.setMinWidth(Label.USE_PREF_SIZE);
    setAlignment(Pos.CENTER_LEFT);
    getChildren().addAll(title, box, facts);
    box.setMinWidth(BOX_WIDTH);
    box.setMaxWidth(BOX_WIDTH);
    box.setId("dataset");
    choice.setId("choice");
    box.setAccessibleText(texts.get("training.dataset"));
    box.getItems().setAll(TaskRequest.DEFAULT_DATASET);
    box.valueProperty().bindBidirectional(form.dataset());
    form.dataset()
        .addListener((o, before, now) -> {
          settled = true;
          loadDefaults();
        });
  }

  /** Why the master recommends the selected model. */
  Node reason() {
    return choice;
  }

  void focus() {
    box.requestFocus();
  }

  /** The chosen dataset; empty if it is not stored yet or not loaded. */
  Optional<DatasetView> chosen() {
    String name = form.dataset().get();
    return stored.stream()
        .filter(dataset ->
            dataset.hasName(name) || List.of(dataset.pinnedName(), dataset.id()).contains(name))
        .findFirst();
  }

  void select(String name) {
    if (!box.getItems().contains(name)) {
      box.getItems().add(name);
    }
    form.dataset().set(name);
    settled = true;
  }

  /** Lets the next visit of the page propose a dataset that has been added meanwhile. */
  void endVisit() {
    settled = false;
  }

  /** Loads the datasets, and then the defaults for the chosen one. */
  void load() {
    if (context.isConnected()) {
      String wanted = form.dataset().get();
      context.start(
          BackgroundTask.unlisted(texts.get("training.dataset"), progress -> api.listWith(wanted))
              .onSuccess(this::show)
              .onFailure(failure -> facts.setText(texts.get("training.datasetsUnknown"))));
    }
  }

  private void show(List<DatasetView> datasets) {
    stored = datasets;
    loaded = true;
    Set<String> names =
        datasets.stream()
            .flatMap(dataset -> dataset.allNames().stream())
            .collect(Collectors.toCollection(LinkedHashSet::new));
    names.removeIf(context.snapshot()::isShadowed);
    names.add(TaskRequest.DEFAULT_DATASET);
    names.add(form.dataset().get());
    // Replacing all items would clear the choice for a moment.
    box.getItems().retainAll(names);
    names.removeAll(box.getItems());
    box.getItems().addAll(names);
    newest
        .next(datasets, context.snapshot().me())
        .filter(name -> !settled && !name.equals(form.dataset().get()))
        .ifPresentOrElse(this::select, this::loadDefaults);
  }

  private void loadDefaults() {
    selection.changed();
    defaultsFailed = false;
    Optional<DatasetView> dataset = chosen();

    if (dataset.isEmpty()) {
      useUsualDefaults();
      loadPlanned(form.dataset().get());
      return;
    }
    awaitsDefaults = true;
    onChange.run();
    String id = dataset.get().id();
    context.start(
        selection.guard(
            BackgroundTask.unlisted(id, progress -> api.defaults(id))
                .onSuccess(defaults -> useDefaults(dataset.get(), defaults))
                .onFailure(failure -> {
                  defaultsFailed = true;
                  useUsualDefaults();
                })));
  }

  /** The master knows the settings that apply to MNIST before it has stored it. */
  private void loadPlanned(String name) {
    if (loaded && TaskRequest.DEFAULT_DATASET.equals(name)) {
      context.start(
          selection.guard(
              BackgroundTask.unlisted(name, progress -> api.defaults(name))
                  .onSuccess(defaults -> {
                    form.useDefaults(ModelOptions.ofPlanned(defaults), 0);
                    onChange.run();
                  })
                  .onFailure(failure -> useUsualDefaults())));
    }
  }

  /** Whether the form may still have the model and the defaults of another dataset. */
  boolean awaitsDefaults() {
    return awaitsDefaults;
  }

  private void useUsualDefaults() {
    awaitsDefaults = false;
    form.useDefaults(ModelOptions.UNKNOWN, 0);
    onChange.run();
  }

  private void useDefaults(DatasetView dataset, DatasetDefaultsView defaults) {
    awaitsDefaults = false;
    form.useDefaults(ModelOptions.of(dataset, defaults), dataset.trainingItems());
    onChange.run();
  }

  /** Whether it is MNIST, the only dataset whose figures the model types know. */
  boolean isMnist() {
    return chosen()
        .map(dataset -> dataset.hasName(TaskRequest.DEFAULT_DATASET))
        .orElseGet(() -> TaskRequest.DEFAULT_DATASET.equals(form.dataset().get()));
  }

  void showFacts() {
    choice.setText(
        defaultsFailed
            ? texts.get("training.defaultsUnknown")
            : form.parent()
                .map(run -> texts.get("training.choosesAgain", RunTexts.name(run)))
                .or(() -> form.choice().map(why -> ReasonTexts.of(texts, why)))
                .orElse(""));
    facts.setText(
        chosen()
            .map(this::factsOf)
            .orElse(texts.get(loaded ? "training.notStored" : "training.datasetsAsked")));
  }

  private String factsOf(DatasetView dataset) {
    if (KindViews.of(dataset.kind()).forecasts()) {
      return texts.get("datasets.forecastFacts");
    }
    String shape =
        KindViews.of(dataset.kind())
            .describeItem(
                texts, dataset.itemShape(), dataset.learnedColumns(), dataset.textColumns().size());
    // How many items a run trains on then depends on its folds.
    String items =
        Boolean.TRUE.equals(dataset.foldsLearnAll())
            ? texts.get("training.items", dataset.items())
            : texts.get("training.splitItems", dataset.trainingItems(), dataset.testItems());
    return LabelPresenters.of(LabelType.of(dataset))
        .text(
            texts,
            dataset.synthetic() ? "training.syntheticFacts" : "training.facts",
            items,
            shape,
            dataset.classes());
  }
}
