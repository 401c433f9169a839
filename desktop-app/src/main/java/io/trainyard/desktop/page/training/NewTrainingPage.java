package io.trainyard.desktop.page.training;

import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.RunNames;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.cluster.ConnectionState;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.control.hyperparameter.SettingCheck.Fault;
import io.trainyard.desktop.page.Page;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.shared.choice.RunStarter;
import io.trainyard.desktop.shared.dataset.DataChooser;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.BlockingWork;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.HyperparameterTexts;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Selects model, dataset and hyperparameters for a new training and starts it. */
public final class NewTrainingPage extends Page {

  private final NewTrainingViewModel form;
  private final TrainingStarter starter;
  private final Map<ModelOption, ModelTypeCard> cards = new LinkedHashMap<>();
  private final DatasetChoice dataset;
  private final BasicFieldsGrid basics;
  private final AdditionalSettingsSection more;
  private final TimeChoice time;
  private final StartColumn startColumn;
  private final MasterCheck check;
  private final ScrollPane scroll;
  private final CardNetworks networks;

  private final ChangeListener<Object> clusterListener = (o, before, now) -> refresh();
  private final ChangeListener<ConnectionState> connectionListener =
      (o, before, now) -> connectionChanged(before, now);
  private String startError = "";
  private boolean sending;

  public NewTrainingPage(PageContext context) {
    super(PageName.TRAINING, context);

    this.form = new NewTrainingViewModel(texts);
    this.starter = new TrainingStarter(context);
    this.dataset = new DatasetChoice(context, form, this::refresh);
    this.check = new MasterCheck(context, form, this::refresh);
    this.networks = new CardNetworks(context, form, this::refresh);
    HyperparameterTexts names = new HyperparameterTexts(texts);
    basics = new BasicFieldsGrid(texts, form);
    more = new AdditionalSettingsSection(names, form.additional(), context.preferences());
    time = new TimeChoice(texts, form);
    startColumn = new StartColumn(texts, this::start, this::race);
    scroll = build();
    setContent(scroll);
    bind();
    refresh();
  }

  private ScrollPane build() {
    HBox models = new HBox(16);
    for (ModelOption model : ModelOption.all()) {
      ModelTypeCard card =
          new ModelTypeCard(
              model, texts, () -> form.choose(model), () -> networks.edit(model, models));
      cards.put(model, card);
      models.getChildren().add(card);
    }

    HBox below = new HBox(16, settings(), startColumn);
    VBox.setVgrow(below, Priority.ALWAYS);
    VBox page = new VBox(datasetCard(), models, below);
    page.getStyleClass().add("page");
    ScrollPane pane = Nodes.scrolling(page);
    pane.setFitToHeight(true);
    startColumn.follow(pane, page, below);
    return pane;
  }

  private Node datasetCard() {
    Button add =
        Buttons.of(
            texts.get("training.addData"), () -> new DataChooser(context).pickFiles(startColumn));
    HBox.setHgrow(dataset, Priority.ALWAYS);
    HBox card = new HBox(12, dataset, add);
    card.getStyleClass().add("card");
    card.setMinHeight(Region.USE_PREF_SIZE);
    return card;
  }

  private Node settings() {
    TitledCard titledCard =
        new TitledCard(texts.get("training.settings"), dataset.reason(), basics, more);
    VBox.setVgrow(titledCard, Priority.ALWAYS);
    VBox column = new VBox(16, time, titledCard);
    HBox.setHgrow(column, Priority.ALWAYS);
    return column;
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
    check.update(!dataset.awaitsDefaults());
    networks.update(!dataset.awaitsDefaults());
    cards.forEach(this::showCard);
    TrainingOutlook outlook =
        new TrainingOutlook(
            texts, form, context.snapshot(), dataset.chosen().orElse(null), networks);
    dataset.showFacts();
    basics.showHints(outlook, suggestedName(form.model().get(), List.of()));
    more.refresh(form.model().get());
    startColumn.showSteps(outlook);
    time.show(networks);
    updateButtons();
  }

  private void showCard(ModelOption model, ModelTypeCard card) {
    card.setVisible(form.offers(model));
    boolean selected = model.equals(form.model().get());
    card.setSelected(selected);
    card.setRecommended(
        form.isRecommendedAsShown(model) && !(selected && check.refusal().isPresent()));
    card.showTime(networks.timeOf(model));
    card.showNetwork(form.additional(), networks, dataset.isMnist());
    card.setDetector(form.options().label().hasBoxes());
    card.setUnsuitable(form.unsuitableReason(model));
  }

  private String suggestedName(ModelOption model, Collection<TaskRequest> unsent) {
    List<String> names =
        Stream.concat(
                context.snapshot().runs().stream().map(RunView::name),
                unsent.stream().map(TaskRequest::name))
            .filter(Objects::nonNull)
            .toList();
    return form.parent()
        .map(RunView::name)
        .map(original -> RunNames.ofClone(original, names.stream()))
        .orElseGet(() ->
            RunNames.next(
                form.dataset().get(), model.kind(form.options().label()), names.stream()));
  }

  private void updateButtons() {
    Optional<Fault> error = form.firstError();
    boolean up = context.isConnected();
    startColumn.showButtons(
        error.isPresent()
            || check.refusal().isPresent()
            || sending
            || !up
            || dataset.awaitsDefaults(),
        form.parent().isEmpty() ? form.racers().size() : 0);
    startColumn.showProblem(
        error.isPresent()
            ? form.choiceError().map(fault -> fault.text(texts)).orElse(texts.get("training.mend"))
            : up ? check.refusal().orElse(startError) : texts.get("training.notConnected"));
  }

  private void start() {
    ModelOption model = form.model().get();
    boolean open = form.requests().leavesModelOpen();
    String suggested = suggestedName(model, List.of());
    TaskRequest request =
        open ? form.requests().openRequest(suggested) : form.requests().request(suggested);
    CloneEdits clone = form.cloneEdits().orElse(null);
    if (clone == null) {
      TaskRequest quick = form.requests().withTime(request, model, TimeText.QUICK);
      startRun(
          progress -> new RunStarter(context).submit(open ? null : model.type(), request, quick));
    } else {
      CloneRequest edits =
          clone.request(context.snapshot().datasets().of(clone.parent()), request.name());
      startRun(progress -> starter.submitClone(model.type(), request, clone.parent(), edits));
    }
  }

  private void startRun(BlockingWork<String> submission) {
    send(
        BackgroundTask.of(texts.get("training.starting"), submission)
            .onSuccess(runId -> {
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
        .forEach(model ->
            requests.put(
                model,
                form.requests().raceRequest(model, suggestedName(model, requests.values()), tag)));
    send(
        BackgroundTask.of(texts.get("training.starting"), progress -> starter.submitAll(requests))
            .onSuccess(ids -> {
              resetForm();
              context.navigation().compare(ids);
            })
            .onFailure(this::failed));
  }

  private void send(BackgroundTask<?> task) {
    sending = true;
    startError = "";
    updateButtons();
    context.start(task).onEnd(this::sendingEnded);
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

  public void trainOn(String datasetName) {
    form.forgetParent();
    dataset.select(datasetName);
    refresh();
  }

  /** Fills the form with the settings of a run to clone. */
  public void cloneOf(RunView run) {
    String datasetName = context.snapshot().datasets().of(run);
    dataset.select(datasetName);
    form.fillFrom(run, datasetName);
    refresh();
  }

  @Override
  public void focus() {
    dataset.focus();
  }

  @Override
  public void onShown() {
    context.connection().state().addListener(connectionListener);
    scroll.setVvalue(0);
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
    dataset.endVisit();
    context.connection().state().removeListener(connectionListener);
  }

  @Override
  public void close() {
    onHidden();
    context.connection().snapshot().removeListener(clusterListener);
  }
}
