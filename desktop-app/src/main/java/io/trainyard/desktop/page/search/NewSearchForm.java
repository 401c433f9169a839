package io.trainyard.desktop.page.search;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.FormField;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.control.hyperparameter.SettingCheck.Fault;
import io.trainyard.desktop.shared.choice.LongRunQuestion;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.shared.choice.ModelOptions;
import io.trainyard.desktop.shared.choice.NewestDataset;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import javafx.beans.Observable;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.controlsfx.control.PrefixSelectionComboBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.material2.Material2MZ;

/** The form that starts a search. */
final class NewSearchForm extends ScrollPane {
  private static final double SIDE_WIDTH = 300;

  private final PageContext context;
  private final Translations texts;
  private final SearchApi api;
  private final Consumer<SearchView> onStarted;
  private final NewSearchViewModel form;
  private final ComboBox<ModelOption> model = new ComboBox<>();
  private final ComboBox<String> dataset = new PrefixSelectionComboBox<>();
  private final FormField modelField;
  private final FormField datasetField;
  private final FormField runsField;
  private final FormField minutesField;
  private final FormField nameField;
  private final SearchMethodChoice methods;
  private final VariedHyperparameterRows rows;
  private final Button start;
  private final Label problem = LabelFactory.optional("field-hint", "wrong");
  private final Label outlook = LabelFactory.wrapped("", "muted");
  private final NewestDataset newest = new NewestDataset();
  private final Selection selection = new Selection();
  private boolean sending;

  NewSearchForm(PageContext context, SearchApi api, Consumer<SearchView> onStarted) {
    this.context = context;
    this.texts = context.texts();
    this.api = api;
    this.onStarted = onStarted;
    this.form = new NewSearchViewModel(texts);
    this.modelField = new FormField("search-model", texts.get("search.model"), model);
    this.datasetField = new FormField("search-dataset", texts.get("search.dataset"), dataset);
    this.runsField = field("runs", form.runs());
    this.minutesField = field("minutes", form.minutes());
    this.nameField = field("name", form.name());
    this.methods = new SearchMethodChoice(texts, form.method());
    this.rows = new VariedHyperparameterRows(form, new SearchTexts(texts));
    this.start = Buttons.primary(Material2MZ.PLAY_ARROW, texts.get("search.start"), this::start);
    build();
    bind();
  }

  private FormField field(String name, StringProperty value) {
    return FormField.ofText("search-" + name, texts.get("search." + name), value);
  }

  private void build() {
    HBox subject = new HBox(16, modelField, datasetField);
    HBox.setHgrow(modelField, Priority.ALWAYS);
    HBox.setHgrow(datasetField, Priority.ALWAYS);
    modelField.setPrefWidth(200);
    datasetField.setPrefWidth(200);
    TitledCard what = new TitledCard(texts.get("search.what"), subject, rows);
    HBox.setHgrow(what, Priority.ALWAYS);
    HBox page = new HBox(16, what, side());
    page.getStyleClass().add("page");
    setContent(page);
    setFitToWidth(true);
    setFitToHeight(true);
  }

  private Node side() {
    start.setId("start-search");
    start.setMaxWidth(Double.MAX_VALUE);
    start.setDefaultButton(true);
    outlook.setId("search-outlook");
    outlook.setMinHeight(Label.USE_PREF_SIZE);
    HBox limits = new HBox(12, runsField, minutesField);
    runsField.setPrefWidth(130);
    minutesField.setPrefWidth(130);
    TitledCard how = new TitledCard(texts.get("search.how"), methods, limits, nameField);
    VBox.setVgrow(how, Priority.ALWAYS);
    VBox side = new VBox(16, new VBox(8, start, outlook, problem), how);
    Nodes.fixWidth(side, SIDE_WIDTH);
    return side;
  }

  private void bind() {
    model.getItems().setAll(form.offered());
    model.setButtonCell(new ModelTypeCell());
    model.setCellFactory(view -> new ModelTypeCell());
    form.dataset().addListener((o, before, now) -> loadSuitableModels());
    model.valueProperty().bindBidirectional(form.model());
    dataset.getItems().setAll(form.dataset().get());
    dataset.valueProperty().bindBidirectional(form.dataset());
    for (Observable input :
        new Observable[] {
          form.model(),
          form.dataset(),
          form.method(),
          form.runs(),
          form.minutes(),
          form.name(),
          form.varied(),
          form.problem()
        }) {
      input.addListener(changed -> refresh());
    }
    refresh();
  }

  /** Selects the user's newest dataset, unless the user is quicker. */
  void open() {
    clusterChanged();
    loadSuitableModels();
    String before = form.dataset().get();
    context.start(
        BackgroundTask.unlisted(texts.get("search.dataset"), progress -> api.datasets())
            .onSuccess(stored ->
                newest
                    .next(stored, context.snapshot().me())
                    .filter(name -> before.equals(form.dataset().get()))
                    .ifPresent(this::select))
            .onFailure(failure ->
                datasetField.show(Optional.empty(), texts.get("training.datasetsUnknown"))));
  }

  private void select(String name) {
    if (!dataset.getItems().contains(name)) {
      dataset.getItems().add(name);
    }
    form.dataset().set(name);
  }

  /** Updates the list of datasets and whether a search can start. */
  void clusterChanged() {
    TreeSet<String> names = new TreeSet<>(context.snapshot().datasets().all());
    names.removeIf(context.snapshot()::isShadowed);
    names.add(form.dataset().get());
    names.removeAll(dataset.getItems());
    dataset.getItems().addAll(names);
    updateStart();
  }

  private void refresh() {
    modelField.show(reasonAgainst(form.model().get()).or(() -> form.errorOf("model")), modelKind());
    datasetField.show(form.errorOf("dataset"), "");
    runsField.show(error(form.runsError(), "runs"), runsHint());
    minutesField.show(error(form.minutesError(), "minutes"), texts.get("search.minutes.hint"));
    nameField.show(form.errorOf("name"), texts.get("search.name.hint"));
    methods.show(form.errorOf("method"));
    rows.refresh();
    problem.setText(form.generalError().orElse(""));
    updateStart();
  }

  private Optional<String> reasonAgainst(ModelOption type) {
    return form.reasonAgainst(type).flatMap(known -> ReasonTexts.of(texts, known));
  }

  private void loadSuitableModels() {
    String chosen = form.dataset().get();
    selection.changed();
    context.start(
        selection.guard(
            BackgroundTask.unlisted(chosen, progress -> api.modelOptions(chosen))
                .onSuccess(this::use)
                // The dataset may not be stored yet, and the cluster checks the search again.
                .onFailure(failure -> use(ModelOptions.UNKNOWN))));
  }

  private void use(ModelOptions known) {
    // Replacing all items would clear the choice for a moment.
    if (known.offers(ModelOption.PRETRAINED)
        && !model.getItems().contains(ModelOption.PRETRAINED)) {
      model.getItems().add(ModelOption.PRETRAINED);
    }
    form.use(known);
    model.getItems().retainAll(form.offered());
    refresh();
  }

  /** A model type, grey with the reason if it does not suit the dataset. */
  private final class ModelTypeCell extends ListCell<ModelOption> {
    @Override
    protected void updateItem(@Nullable ModelOption type, boolean empty) {
      super.updateItem(type, empty);
      Optional<String> reason = type == null || empty ? Optional.empty() : reasonAgainst(type);
      setDisable(reason.isPresent());
      setText(
          type == null || empty
              ? null
              : type.title(texts) + reason.map(why -> "  ·  " + why).orElse(""));
    }
  }

  private String runsHint() {
    return form.method().get() == SearchMethod.GRID
        ? texts.get("search.runs.hint.grid")
        : texts.get("search.runs.hint.random", SearchRequest.DEFAULT_RUNS);
  }

  private String modelKind() {
    ModelOption chosen = form.model().get();
    return chosen.pretrained()
        ? form.encoder()
            .map(encoder ->
                texts.modelNames().of(form.label(), chosen.type(), encoder.key(), false, false))
            .orElse("")
        : chosen.type().label(texts.locale());
  }

  private Optional<String> error(Optional<Fault> typed, String field) {
    return typed.map(fault -> fault.text(texts)).or(() -> form.errorOf(field));
  }

  private void updateStart() {
    boolean up = context.isConnected();
    start.setDisable(!form.isValid() || sending || !up);
    outlook.setText(outlook().map(SearchOutlook::text).orElse(""));
  }

  private Optional<SearchOutlook> outlook() {
    return form.spec()
        .map(spec -> new SearchOutlook(texts, spec, context.snapshot(), form.expectedTraining()));
  }

  /** Blocks while the user decides between a long search and one with a time limit. */
  private SearchRequest confirmed(SearchRequest all, Duration time) {
    int minutes = (int) LongRunQuestion.LONG.toMinutes();
    var limited =
        new LongRunQuestion.Shorter(
            texts.get("search.quick", minutes), texts.get("search.quick.text"));
    return new LongRunQuestion(context).takesShorter(time, Optional.of(limited))
        ? new SearchRequest(
            all.model(), all.space(), all.runs(), minutes, all.method(), all.run(), null)
        : all;
  }

  private void start() {
    SearchRequest request = form.request();
    Duration time = outlook().flatMap(SearchOutlook::time).orElse(Duration.ZERO);
    sending = true;
    updateStart();
    context
        .start(
            BackgroundTask.of(
                    texts.get("search.start"), progress -> api.submit(confirmed(request, time)))
                .onSuccess(this::started)
                .onFailure(this::failed))
        .onEnd(() -> {
          sending = false;
          updateStart();
        });
  }

  private void started(SearchView search) {
    form.name().set("");
    onStarted.accept(search);
  }

  private void failed(Exception failure) {
    if (failure instanceof TrainyardException refused) {
      form.refused(refused.problem());
    } else {
      context.notifications().failed(texts.get("search.start"), failure);
    }
  }
}
