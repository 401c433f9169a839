package io.trainyard.desktop.page.run;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.ButtonPlace;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ClipboardText;
import io.trainyard.desktop.control.FileChoosers;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.log.LogCard;
import io.trainyard.desktop.page.Page;
import io.trainyard.desktop.page.run.network.NetworkViewModel;
import io.trainyard.desktop.shared.command.RunCommand;
import io.trainyard.desktop.shared.command.RunCommandExecutor;
import io.trainyard.desktop.task.UiTimers;
import io.trainyard.desktop.text.PreparationProgress;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.theme.StyleSheets;
import java.io.File;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.animation.Timeline;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;
import javafx.stage.Window;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2MZ;

/** The page of one run: its result, key figures, live charts, log, configuration and actions. */
public final class RunPage extends Page {
  private static final Duration REFRESH_INTERVAL = Duration.millis(250);

  private final RunFiles files;

  private final RunViewModel viewModel;
  private final NetworkViewModel network;
  private final ScriptTrainingView script;
  private final TrainingView training;
  private final ScrollPane scrolled;
  private final Label settingNotes = LabelFactory.optional("note-text");
  private final LogCard log;
  private final RunDetailsCard details;
  private final StatePill pill = new StatePill();
  private final Label owner = LabelFactory.muted("");
  private final RunCommandExecutor commands;
  private final RunViews views;
  private final VBox page = new VBox();
  private final Map<RunCommand, Button> buttons = new EnumMap<>(RunCommand.class);
  private final Button more = new Button();

  private final Timeline refreshTimer = UiTimers.every(REFRESH_INTERVAL, this::refresh);

  public RunPage(PageContext context, Consumer<String> browser) {
    this(context, browser, FileChoosers::save);
  }

  /** The dialog asks for the file to write, and returns null if the user cancels. */
  RunPage(
      PageContext context,
      Consumer<String> browser,
      BiFunction<FileChooser, Window, @Nullable File> saveDialog) {
    super(PageName.MODELS, context);
    setContent(page);

    this.viewModel = new RunViewModel(context);
    this.network = new NetworkViewModel(context);
    this.log = LogCard.ofRun(texts, context.tasks());
    this.details = new RunDetailsCard(context, log);

    this.commands = new RunCommandExecutor(context);
    this.files =
        new RunFiles(
            context,
            viewModel,
            chooser -> saveDialog.apply(chooser, page.getScene().getWindow()),
            browser);

    this.script = new ScriptTrainingView(context);
    this.training = new TrainingView(context);
    // A small window has no room for both the charts and the lanes of many computers.
    this.scrolled = Nodes.scrolling(training);
    scrolled.setFitToHeight(true);
    this.views = new RunViews(context, scrolled, details.card(), files, network);
    build();
    buildActions();
    bind();
  }

  private void build() {
    pill.setVisible(false);
    page.getStyleClass().add("run-page");
    settingNotes.setId("setting-notes");
    settingNotes.visibleProperty().bind(settingNotes.managedProperty());
    settingNotes.setMaxWidth(Double.MAX_VALUE);
    VBox.setVgrow(views, Priority.ALWAYS);
    page.getChildren().addAll(settingNotes, views, new RateUndoBar(texts, viewModel, commands));
    StyleSheets.addTo(page, "chart/chart.css", "page/run/run.css");
  }

  private void buildActions() {
    more.setGraphic(new FontIcon(Material2MZ.MORE_HORIZ));
    more.setAccessibleText(texts.get("run.more"));
    more.setTooltip(new Tooltip(texts.get("run.more")));
    more.setId("run-more");
    more.setOnAction(event -> new ContextMenu(moreItems()).show(more, Side.BOTTOM, 0, 4));
    Node first = place(RunCommand.PAUSE, RunCommand.RESUME, RunCommand.RETRY);
    setBar(
        List.of(pill, owner),
        List.of(
            first,
            place(RunCommand.RESUME_SCRIPT),
            place(RunCommand.RUN_AGAIN),
            place(RunCommand.SEARCH),
            place(RunCommand.STEER),
            place(RunCommand.STOP),
            place(RunCommand.CANCEL),
            more));
    showActions();
  }

  private Node place(RunCommand... alternatives) {
    for (RunCommand command : alternatives) {
      buttons.put(command, Buttons.of(texts.of("run.action.", command), () -> execute(command)));
    }
    return new ButtonPlace(Stream.of(alternatives).map(buttons::get).toList());
  }

  private MenuItem[] moreItems() {

    Stream<MenuItem> ofRun =
        Stream.of(
                RunCommand.STOP,
                RunCommand.CONTINUE,
                RunCommand.CLONE,
                RunCommand.EDIT,
                RunCommand.EXPORT)
            .filter(this::offers)
            .map(command -> item(command.key(), () -> execute(command)));
    Stream<MenuItem> ofPage =
        Stream.of(
            item("run.export.csv", files::saveMetrics),
            item(
                "run.export.png",
                () -> files.saveCharts(isScript() ? script.charts() : training.charts())),
            item("run.reproduce", this::copyCommand));
    // A script has metrics and charts, but no command that trains it again.
    return Stream.concat(ofRun, ofPage.limit(isScript() ? 2 : 3)).toArray(MenuItem[]::new);
  }

  private boolean isScript() {
    return shown().stream().anyMatch(run -> run.script() != null);
  }

  private MenuItem item(String key, Runnable act) {
    return Buttons.menuItem(texts.get(key), act);
  }

  private void execute(RunCommand command) {
    commands.execute(command, shown(), page.getScene().getWindow());
  }

  private List<RunView> shown() {
    return Stream.ofNullable(viewModel.run().get()).toList();
  }

  private boolean offers(RunCommand command) {
    return command.appliesTo(shown()) && commands.refusal(command, shown()).isEmpty();
  }

  private void showActions() {
    List<Button> offered =
        buttons.keySet().stream().filter(this::offers).map(buttons::get).toList();
    ButtonPlace.offer(actions(), offered, /* keep= */ !shown().isEmpty());
    owner.setText(shown().isEmpty() ? "" : context.access().byline(shown().get(0).submittedBy()));
    Nodes.setShown(owner, !owner.getText().isEmpty());
    more.setDisable(shown().isEmpty());
  }

  private void bind() {
    viewModel.title().addListener((property, before, now) -> setTitle(now));
    viewModel.run().addListener((property, before, now) -> runChanged(before, now));
    viewModel.telemetry().addListener((property, before, now) -> log.show(now.logBuffer()));

    viewModel.flags().addListener((property, before, now) -> training.charts().flags(now));
  }

  private void runChanged(@Nullable RunView before, @Nullable RunView now) {
    showState(now);
    scrolled.setContent(isScript() ? script : training);
    network.show(now, viewModel.telemetry().get().network());
    views.show(before, now);
    training.show(before, now, viewModel.telemetry().get());
    settingNotes.setText(now == null ? "" : ReasonTexts.notes(texts, now));
    showActions();
    if (now != null) {
      details.show(now);
    }
    refresh();
  }

  private void showState(@Nullable RunView run) {
    pill.setVisible(run != null);
    if (run != null) {
      String worker = run.worker();
      boolean trains =
          run.state() == RunState.RUNNING && PreparationProgress.of(run).isEmpty() && !isScript();
      pill.show(
          StatusTone.of(run),
          trains && worker != null
              ? texts.get("run.state.runningOn", worker)
              : new RunTexts(texts).state(run));
      pill.explain(ReasonTexts.of(texts, run));
    }
  }

  /** Shows the latest metrics, which arrive more often than the state of the run. */
  private void refresh() {
    RunView run = viewModel.run().get();
    if (run == null) {
      return;
    }
    network.refresh();
    log.refresh();
    views.refresh(run, viewModel.telemetry().getValue().script());
    if (run.script() == null) {
      training.refresh(run, viewModel.telemetry().get());
    } else {
      script.show(run, run.script(), viewModel.telemetry().get());
    }
  }

  private void copyCommand() {
    RunView run = viewModel.run().get();
    if (run != null) {
      ClipboardText.copy(TrainCommandLine.of(run));
      String copied = texts.get("run.reproduce.copied");
      context.inform(copied, TrainCommandLine.of(run));
    }
  }

  public void showRun(String runId) {
    viewModel.show(runId);
    // A notification opens the run that has just ended on this page.
    views.openResult();
  }

  @Override
  public void onShown() {
    training.setActive(true);
    script.charts().setActive(true);
    refreshTimer.play();
  }

  @Override
  public void onHidden() {
    training.setActive(false);
    script.charts().setActive(false);
    refreshTimer.stop();
  }

  @Override
  public void close() {
    refreshTimer.stop();
    training.close();
    script.close();
    views.close();
    viewModel.close();
  }
}
