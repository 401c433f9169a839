package io.trainyard.desktop.page.training;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.RunNames;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.choice.ModelOption;
import io.trainyard.desktop.cluster.ConnectionState;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.FormField;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.SettingCheck.Fault;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.page.Page;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.page.PageName;
import io.trainyard.desktop.page.datasets.DataChooser;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.ExpectedTimeTexts;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.HyperparameterTexts;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2MZ;

/** Selects model, dataset and hyperparameters for a new training and starts it. */
public final class NewTrainingPage implements Page {
  private static final double SIDE_WIDTH = 300;

  private final PageContext context;
  private final Translations texts;
  private final ReadOnlyStringWrapper title;
  private final NewTrainingViewModel form;
  private final TrainingStarter starter;
  private final Map<ModelOption, ModelTypeCard> cards = new LinkedHashMap<>();
  private final DatasetChoice dataset;
  private final FormField epochs;
  private final FormField batch;
  private final FormField rate;
  private final FormField seed;
  private final FormField name;
  private final FormField tags;
  private final AdditionalSettingsSection more;
  private final VBox steps = new VBox(10);
  private final Button start;
  private final Button race;
  private final Label problem = LabelFactory.wrapped("", "field-hint", "wrong");
  private final ScrollPane node;
  private final ChangeListener<Object> clusterListener = (o, before, now) -> refresh();
  private final ChangeListener<ConnectionState> connectionListener =
      (o, before, now) -> connectionChanged(before, now);
  private String startError = "";
  private boolean sending;

  public NewTrainingPage(PageContext context) {
    this.context = context;
    this.texts = context.texts();
    this.title = new ReadOnlyStringWrapper(texts.get("training.title"));
    this.form = new NewTrainingViewModel(texts);
    this.starter = new TrainingStarter(context);
    this.dataset = new DatasetChoice(context, form, this::refresh);
    HyperparameterTexts names = new HyperparameterTexts(texts);
    more = new AdditionalSettingsSection(names, form.additional(), context.preferences());
    epochs = FormField.ofText("epochs", names.label(HyperparameterCatalog.EPOCHS), form.epochs());
    batch =
        FormField.ofText("batch", names.label(HyperparameterCatalog.BATCH_SIZE), form.batchSize());
    rate =
        FormField.ofText(
            "rate", names.label(HyperparameterCatalog.LEARNING_RATE), form.learningRate());
    seed = FormField.ofText("seed", names.label(HyperparameterCatalog.SEED), form.seed());
    name = FormField.ofText("name", texts.get("training.name"), form.name());
    tags = FormField.ofText("tags", texts.get("training.tags"), form.tags());
    start = Buttons.primary(Material2MZ.PLAY_ARROW, texts.get("training.start"), this::start);
    race = Buttons.of("", this::race);
    node = build();
    bind();
    refresh();
  }

  private ScrollPane build() {
    HBox models = new HBox(16);
    for (ModelOption model : ModelOption.all()) {
      ModelTypeCard card = new ModelTypeCard(model, texts, () -> form.choose(model));
      cards.put(model, card);
      models.getChildren().add(card);
    }
    FollowingColumn side = new FollowingColumn(startColumn());
    HBox below = new HBox(16, settings(), side);
    VBox.setVgrow(below, Priority.ALWAYS);
    VBox page = new VBox(datasetCard(), models, below);
    page.getStyleClass().add("page");
    ScrollPane scroll = new ScrollPane(page);
    scroll.setFitToWidth(true);
    scroll.setFitToHeight(true);
    side.follow(scroll, page, below);
    return scroll;
  }

  private Node datasetCard() {
    Button add =
        Buttons.of(texts.get("training.addData"), () -> new DataChooser(context).pickFiles(start));
    HBox.setHgrow(dataset.node(), Priority.ALWAYS);
    HBox card = new HBox(12, dataset.node(), add);
    card.getStyleClass().add("card");
    card.setMinHeight(Region.USE_PREF_SIZE);
    return card;
  }

  private Node settings() {
    GridPane grid = new GridPane();
    grid.setHgap(16);
    grid.setVgap(14);
    for (int i = 0; i < 4; i++) {
      ColumnConstraints column = new ColumnConstraints();
      column.setPercentWidth(25);
      grid.getColumnConstraints().add(column);
    }
    grid.addRow(0, epochs, batch, rate, seed);
    grid.add(name, 0, 1, 2, 1);
    grid.add(tags, 2, 1, 2, 1);
    TitledCard titledCard =
        new TitledCard(texts.get("training.settings"), dataset.reason(), grid, more);
    HBox.setHgrow(titledCard, Priority.ALWAYS);
    return titledCard;
  }

  private Region startColumn() {
    start.setId("start");
    start.setMaxWidth(Double.MAX_VALUE);
    start.setDefaultButton(true);
    race.setMaxWidth(Double.MAX_VALUE);
    race.setId("race");
    race.managedProperty().bind(race.visibleProperty());
    problem.setMaxWidth(Double.MAX_VALUE);
    problem.setAlignment(Pos.CENTER);
    problem.setId("start-problem");
    problem.managedProperty().bind(problem.textProperty().isNotEmpty());
    // Above the explanation, the buttons are visible in a small window, too.
    VBox buttons = new VBox(8, start, problem, race);
    TitledCard explanation = new TitledCard(texts.get("training.will"), steps);
    VBox.setVgrow(explanation, Priority.ALWAYS);
    VBox side = new VBox(16, buttons, explanation);
    side.setMinWidth(SIDE_WIDTH);
    side.setPrefWidth(SIDE_WIDTH);
    side.setMaxWidth(SIDE_WIDTH);
    return side;
  }

  private void bind() {
    Stream.<ObservableValue<?>>of(
            form.model(),
            form.epochs(),
            form.batchSize(),
            form.learningRate(),
            form.seed(),
            form.name(),
            form.tags(),
            form.dataset(),
            form.additional().edits())
        .forEach(input -> input.addListener((o, before, now) -> inputChanged()));
    context.connection().snapshot().addListener(clusterListener);
  }

  /** The reason why the last start failed may no longer apply. */
  private void inputChanged() {
    startError = "";
    refresh();
  }

  private void refresh() {
    cards.forEach(this::showCard);
    TrainingForecast forecast =
        new TrainingForecast(
            texts, form, context.connection().snapshot().get(), dataset.chosen().orElse(null));
    // The selected model has its own settings, and perhaps the speed of an earlier run.
    Optional.ofNullable(cards.get(form.model().get()))
        .ifPresent(card -> card.showTime(forecast.estimatedTime()));
    dataset.showFacts();
    showHints(forecast);
    more.refresh(form.model().get());
    showSteps(forecast);
    updateButtons();
  }

  private void showCard(ModelOption model, ModelTypeCard card) {
    card.setVisible(form.offers(model));
    card.setSelected(model.equals(form.model().get()));
    card.setRecommended(form.isRecommended(model));
    card.showTime(form.options().timeOf(model));
    card.showNetwork(form.additional(), dataset.isMnist());
    card.setUnsuitable(form.unsuitableReason(model));
  }

  private void showHints(TrainingForecast forecast) {
    hint(
        epochs,
        form.epochsError(),
        forecast
            .estimatedTime()
            .map(time -> ExpectedTimeTexts.of(texts, time))
            .orElse(texts.get("training.hint.epochs")));
    hint(
        batch,
        form.batchError(),
        form.iterationsPerEpoch()
            .map(each -> texts.get("training.hint.iterations", each))
            .orElse(texts.get("training.hint.batch")));
    hint(rate, form.rateError(), texts.get("training.hint.rate"));
    hint(seed, form.seedError(), texts.get("training.hint.seed"));
    hint(name, form.nameError(), texts.get("training.hint.name"));
    name.setPrompt(suggestedName(form.model().get(), List.of()));
    hint(tags, form.tagsError(), texts.get("training.hint.tags"));
  }

  private String suggestedName(ModelOption model, Collection<TaskRequest> unsent) {
    List<String> names =
        Stream.concat(
                context.connection().snapshot().get().runs().stream().map(RunView::name),
                unsent.stream().map(TaskRequest::name))
            .filter(Objects::nonNull)
            .toList();
    return form.parent()
        .map(RunView::name)
        .map(original -> RunNames.ofClone(original, names.stream()))
        .orElseGet(() -> RunNames.next(form.dataset().get(), model.type(), names.stream()));
  }

  private void hint(FormField box, Optional<Fault> error, String usual) {
    if (error.isPresent()) {
      box.showError(error.get().text(texts));
    } else {
      box.showHint(usual);
    }
  }

  private void showSteps(TrainingForecast forecast) {
    List<Node> lines = new ArrayList<>();
    int number = 1;
    for (String step : forecast.steps()) {
      lines.add(LabelFactory.wrapped(number++ + " · " + step, "muted"));
    }
    steps.getChildren().setAll(lines);
  }

  private void updateButtons() {
    Optional<Fault> error = form.firstError();
    boolean up = context.connection().state().get() instanceof ConnectionState.Connected;
    start.setDisable(error.isPresent() || sending || !up || dataset.awaitsDefaults());
    race.setDisable(start.isDisable());
    int racers = form.racers().size();
    race.setText(texts.get("training.race", racers));
    race.setVisible(racers > 1 && form.parent().isEmpty());
    problem.setText(
        error.isPresent()
            ? form.choiceError().map(fault -> fault.text(texts)).orElse(texts.get("training.mend"))
            : up ? startError : texts.get("training.notConnected"));
  }

  private void start() {
    ModelOption model = form.model().get();
    boolean open = form.requests().leavesModelOpen();
    String suggested = suggestedName(model, List.of());
    TaskRequest request =
        open ? form.requests().openRequest(suggested) : form.requests().request(suggested);
    RunView parent = form.parent().orElse(null);
    send(
        BackgroundTask.of(
                texts.get("training.starting"),
                progress ->
                    open ? starter.submit(request) : starter.submit(model.type(), request, parent))
            .onSuccess(
                (String runId) -> {
                  resetForm();
                  context.navigation().openRun(runId);
                })
            .onFailure(this::failed));
  }

  /** Starts one run per model type with the same data and seed, and compares them. */
  private void race() {
    String tag = "race-" + Long.toString(context.clock().millis() / 1000 % 1_000_000);
    Map<ModelOption, TaskRequest> requests = new LinkedHashMap<>();
    form.racers()
        .forEach(
            model ->
                requests.put(
                    model,
                    form.requests()
                        .raceRequest(model, suggestedName(model, requests.values()), tag)));
    send(
        BackgroundTask.of(texts.get("training.starting"), progress -> starter.submitAll(requests))
            .onSuccess(
                (List<String> ids) -> {
                  resetForm();
                  context.navigation().compare(ids);
                })
            .onFailure(this::failed));
  }

  private void send(BackgroundTask<?> task) {
    sending = true;
    startError = "";
    updateButtons();
    context.tasks().start(task).onEnd(this::sendingEnded);
  }

  private void sendingEnded() {
    sending = false;
    updateButtons();
  }

  private void resetForm() {
    form.forgetParent();
    form.name().set("");
    context.connection().refresh();
    refresh();
  }

  private void failed(Exception failure) {
    startError = FailureMessage.of(texts, failure).happened();
    updateButtons();
  }

  /** Selects a dataset for a new training. */
  public void trainOn(String datasetName) {
    form.forgetParent();
    dataset.select(datasetName);
    refresh();
  }

  /** Fills the form with the settings of a run to clone. */
  public void cloneOf(RunView run) {
    String datasetName = context.connection().snapshot().get().datasets().of(run);
    dataset.select(datasetName);
    form.fillFrom(run, datasetName);
    refresh();
  }

  @Override
  public PageName name() {
    return PageName.TRAINING;
  }

  @Override
  public ObservableValue<String> title() {
    return title.getReadOnlyProperty();
  }

  @Override
  public Node node() {
    return node;
  }

  @Override
  public void focus() {
    dataset.focus();
  }

  @Override
  public void onShown() {
    context.connection().state().addListener(connectionListener);
    dataset.load();
    refresh();
  }

  private void connectionChanged(ConnectionState before, ConnectionState now) {
    if (now instanceof ConnectionState.Connected
        && !(before instanceof ConnectionState.Connected)) {
      dataset.load();
    }
    updateButtons();
  }

  @Override
  public void onHidden() {
    // The next visit starts a new training, not a clone.
    form.forgetParent();
    context.connection().state().removeListener(connectionListener);
  }

  @Override
  public void close() {
    onHidden();
    context.connection().snapshot().removeListener(clusterListener);
  }
}
