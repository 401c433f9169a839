package io.trainyard.desktop.shell;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.cluster.ConnectionState;
import io.trainyard.desktop.cluster.LocalChange;
import io.trainyard.desktop.cluster.StartIntent;
import io.trainyard.desktop.context.Access;
import io.trainyard.desktop.context.Navigation;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.context.UserNotifications;
import io.trainyard.desktop.control.FileDrops;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.page.Page;
import io.trainyard.desktop.shared.runs.RunEntry;
import io.trainyard.desktop.shared.script.ScriptDialog;
import io.trainyard.desktop.task.UiTimers;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.animation.Timeline;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import javafx.util.Duration;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/** The side bar, the top bar, the status bar and the current page. */
final class WindowContent implements Navigation, AutoCloseable {
  private static final Set<PageName> WITHOUT_CLUSTER =
      EnumSet.of(PageName.SETTINGS, PageName.SERVICES);

  private final ApplicationSession session;
  private final Translations texts;
  private final Pages pages;
  private final PageHistory history = new PageHistory();
  private final Access access;
  private final SideBarNotifications notifications;
  private final SideBar side;
  private final TopBar top;
  private final StatusBar status;
  private final WelcomePanel welcome;
  private final ClusterNotAnsweringPanel waiting;
  private final PageHolder content;
  private final VBox banner = new VBox();
  private final VBox pageArea = new VBox();
  private final StackPane root = new StackPane();
  private final QuickSearch search;
  private final ConnectionLostBanner lostBanner;
  private final Timeline refreshTimer = UiTimers.every(Duration.seconds(1), this::refresh);
  private final RunEndNotifier notifier;
  private final JoinNotifier joins;
  private final ContentFocus contentFocus;
  private final WaitingAction waitingAction;
  private final Subscription states;

  /** The page to open when a started cluster answers; null if none was started. */
  private @Nullable PageName pageAfterStart;

  /** The page from which the cluster was started. */
  private PageName startedFrom = PageName.HOME;

  WindowContent(ApplicationSession session, Translations texts) {
    this.session = session;
    this.texts = texts;
    notifications = new SideBarNotifications(texts, this::focusContent);
    PageContext context =
        new PageContext(
            session.connection(),
            session.live(),
            session.tasks(),
            texts,
            session.preferences(),
            session.activeTheme(),
            notifications,
            this,
            session.clock(),
            session.localCluster().computer());
    access = context.access();
    pages =
        new Pages(
            context,
            session,
            () -> new OtherClustersCard(context, () -> start(this::startContainers)));
    side = new SideBar(context, notifications);
    search = new QuickSearch(context, this::focusContent);
    top = new TopBar(texts, search::open, this::back);
    content = new PageHolder(top, this::nodeFor);
    status = new StatusBar(context);
    welcome =
        new WelcomePanel(
            context, session.localCluster(), session.compose(), this::openPageAfterStart);
    waiting =
        new ClusterNotAnsweringPanel(
            context, session.localCluster().computer(), this::startContainers);
    lostBanner = new ConnectionLostBanner(context, session.localCluster().computer());
    notifier = new RunEndNotifier(context);
    joins = new JoinNotifier(context);
    contentFocus = new ContentFocus(pageArea, this::focusContent);
    waitingAction = new WaitingAction(session.connection(), () -> startLocal(StartIntent.HOME));
    build();
    states = session.connection().state().subscribe((before, now) -> stateChanged(now));
    refreshTimer.play();
    stateChanged(session.connection().state().get());
  }

  private void build() {
    VBox.setVgrow(content, Priority.ALWAYS);
    pageArea.getChildren().addAll(top, banner, content);
    VBox.setVgrow(pageArea, Priority.ALWAYS);
    VBox middle = new VBox(pageArea, status);
    HBox.setHgrow(middle, Priority.ALWAYS);
    // A page that needs more space must not push the side bar out of the window.
    middle.setMinWidth(0);
    pageArea.setMinWidth(0);
    BorderPane frame = new BorderPane(middle);
    frame.setLeft(side);
    StackPane dropHint = new StackPane(LabelFactory.of(texts.get("shell.drop"), "big-title"));
    dropHint.getStyleClass().add("drop-hint");
    dropHint.setMouseTransparent(true);
    root.getChildren().addAll(frame, search.node(), dropHint);
    FileDrops.accept(root, this::addData);
  }

  private void stateChanged(ConnectionState state) {
    if (state instanceof ConnectionState.NoCluster none) {
      welcome.stopped(none.topology());
      if (none.starting() && welcome.offersStart()) {
        // A command starts it, or moves its data: this joins that start.
        welcome.start(StartIntent.HOME);
      }
    }
    connectionChanged();
  }

  Parent node() {
    return root;
  }

  /** Says what has become of work that was interrupted before the window opened. */
  void showNotes() {
    welcome.showNotes(List.of());
  }

  PageName currentPage() {
    return content.current();
  }

  /** Binds the keyboard shortcuts, and follows the keyboard focus. */
  void bindKeys(Scene scene) {
    contentFocus.follow(scene);
    Shortcuts.bind(scene, this, search::open, this::back);
  }

  private void back() {
    ClusterSnapshot now = session.connection().snapshot().get();
    history
        .back(id -> now.run(id).isPresent() || RunEntry.byId(now.searches()).containsKey(id))
        .ifPresent(this::revisit);
  }

  private void revisit(PageHistory.Visit visit) {
    if (visit.page() == PageName.SEARCH) {
      Optional.ofNullable(visit.id())
          .ifPresentOrElse(this::openSearch, () -> open(PageName.SEARCH));
    } else {
      show(visit.id() == null ? pages.get(visit.page()) : pages.run(visit.id()), visit.id());
    }
  }

  @Override
  public void open(PageName name) {
    if ((name != PageName.TRAINING && name != PageName.SEARCH) || mayTrain()) {
      pages.get(name).onOpened();
      show(pages.get(name), null);
    }
  }

  private boolean mayTrain() {
    return access.permits(access.refusal(Route.SEND_TASK));
  }

  @Override
  public void openRun(String runId) {
    show(pages.run(runId), runId);
  }

  @Override
  public void openSearch(String searchId) {
    show(pages.searches(), searchId);
    pages.searches().openSearch(searchId);
  }

  @Override
  public void compare(List<String> runIds) {
    pages.compare().showRuns(runIds);
    open(PageName.COMPARE);
  }

  @Override
  public void trainOn(String dataset) {
    withRunningCluster(
        dataset.equals(TaskRequest.DEFAULT_DATASET) ? texts.get("datasets.example.mnist") : dataset,
        List.of(),
        () -> {
          pages.training().trainOn(dataset);
          open(PageName.TRAINING);
        });
  }

  @Override
  public void addData(List<Path> files) {
    withRunningCluster(
        WaitingDataCard.namesOf(files),
        files,
        () -> ScriptDialog.start(access.context(), window(), files, () -> addAsData(files)));
  }

  private void addAsData(List<Path> files) {
    open(PageName.DATA);
    pages.datasets().add(files);
  }

  private @Nullable Window window() {
    return root.getScene() == null ? null : root.getScene().getWindow();
  }

  private void withRunningCluster(String name, List<Path> files, Runnable action) {
    waitingAction.set(() -> {
      pageAfterStart = null;
      welcome.clear();
      if (mayTrain()) {
        action.run();
      }
    });
    refresh();
    if (waitingAction.isWaiting()) {
      welcome.showData(name, files);
    }
  }

  @Override
  public void cloneWithEdits(RunView run) {
    pages.training().cloneOf(run);
    open(PageName.TRAINING);
  }

  @Override
  public void startLocal(StartIntent intent) {
    start(() -> welcome.start(intent));
  }

  @Override
  public void changeLocal(LocalChange change) {
    if (welcome.isBusy()) {
      notifications.show(
          UserNotifications.Kind.WARNING, change.title(), texts.get("computers.busy"));
    } else {
      start(() -> welcome.start(change.once()));
    }
  }

  /** Shows the progress of a start, or of the one that is under way. */
  private void start(Runnable begin) {
    PageName from = currentPage();
    if (!welcome.isBusy()) {
      begin.run();
    }
    open(PageName.HOME);
    startedFrom = from;
  }

  private void openPageAfterStart() {
    pageAfterStart = startedFrom == PageName.HOME ? currentPage() : startedFrom;
    startedFrom = PageName.HOME;
    connectionChanged();
  }

  private void show(Page page, @Nullable String id) {
    history.add(new PageHistory.Visit(page.name(), id));
    top.offerBack(history.offersBack());
    search.close();
    side.choose(page.name().place());
    content.show(page);
  }

  private void focusContent() {
    content.focus();
  }

  /** Without a cluster most pages have nothing to show, so this shows how to get one. */
  private Node nodeFor(Page page) {
    ConnectionState state = session.connection().state().get();
    if (WITHOUT_CLUSTER.contains(page.name())) {
      return page.node();
    } else if (state instanceof ConnectionState.NoCluster
        || welcome.isBusy()
        || welcome.showsFailedSwitch()) {
      return welcome;
    } else if (session.connection().snapshot().get().cluster() != null) {
      return page.node();
    }
    boolean soon = state instanceof ConnectionState.Connecting && welcome.awaitsAnswer();
    return soon ? welcome : waiting.node(state);
  }

  private void startContainers() {
    welcome.startContainers();
    content.update();
  }

  private void connectionChanged() {
    if (session.connection().state().get() instanceof ConnectionState.Connected) {
      welcome.connected();
      PageName page = pageAfterStart;
      if (page != null && session.connection().snapshot().get().cluster() != null) {
        pageAfterStart = null;
        open(page);
      }
    }
    content.update();
    refresh();
  }

  /** Updates the texts that show how old something is. */
  private void refresh() {
    ConnectionState state = session.connection().state().get();
    Nodes.mark(
        content,
        "stale",
        state instanceof ConnectionState.Lost
            && currentPage() != PageName.SETTINGS
            && !welcome.isBusy());
    content.update();
    // A switch of the mode stops the master on purpose.
    boolean explained = welcome.isBusy() || content.getChildren().contains(waiting.node(state));
    banner.getChildren().setAll(explained ? List.of() : lostBanner.nodes(state));
    side.refresh();
    // A cluster that is starting answers before its workers can train.
    if (!welcome.isBusy()) {
      waitingAction.proceed();
    }
  }

  @Override
  public void close() {
    states.unsubscribe();
    refreshTimer.stop();
    contentFocus.close();
    pages.close();
    notifier.close();
    joins.close();
    notifications.close();
    side.close();
    status.close();
  }
}
