package io.trainyard.desktop.page.services;

import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.desktop.cluster.ClusterAddress;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.cluster.ConnectionState;
import io.trainyard.desktop.cluster.LocalClusterControl;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.KeyboardFocus;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ServiceProblems;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.live.FeedStatus;
import io.trainyard.desktop.log.LogCard;
import io.trainyard.desktop.page.Page;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.UiTimers;
import io.trainyard.desktop.text.ServiceNames;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.animation.Timeline;
import javafx.beans.value.ChangeListener;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2MZ;

/** Shows the services as a diagram, their problems, Kafka topics and logs, and controls them. */
public final class ServicesPage extends Page {
  private static final Duration POLL_INTERVAL = Duration.seconds(3);
  private static final int POLLS_PER_MONITORING_CHECK = 5;
  private static final int POLLS_PER_STORAGE_CHECK = 40;

  private final LocalClusterControl localCluster;
  private final Node otherClusters;
  private final StoppedCard stopped;
  private final ModeCard mode;
  private final ComputersCard computers;
  private final PeopleCard people;
  private final EventsCard events;
  private final StorageCard storage;
  private final ClusterDiagram diagram = new ClusterDiagram();
  private final VBox body = new VBox(16);
  private final VBox faults = new VBox(8);
  private final TitledCard diagramCard;
  private final TitledCard faultsCard;
  private final KafkaTopicsCard kafka;
  private final ChunksCard chunks;
  private final ToggleButton details;

  private final LocalClusterButtons buttons;
  private final ToggleButton logs;
  private final LogCard log;
  private final MonitoringLinks links;
  private final Timeline pollTimer = UiTimers.every(POLL_INTERVAL, this::poll);
  private final Timeline logTimer = UiTimers.every(Duration.millis(500), this::readLog);
  private final ChangeListener<Object> clusterListener = (o, before, now) -> refresh();
  private @Nullable LocalClusterStatus status;
  private OptionalDouble cacheHits = OptionalDouble.empty();
  private int polls;
  private @Nullable LoadDialog load;

  /** {@code otherClusters} is shown while nothing runs on this computer. */
  public ServicesPage(
      PageContext context,
      LocalClusterControl localCluster,
      Consumer<String> browser,
      Node otherClusters) {
    super(PageName.SERVICES, context);

    this.localCluster = localCluster;
    this.otherClusters = otherClusters;
    stopped = new StoppedCard(context);
    mode = new ModeCard(context);
    computers =
        new ComputersCard(context, localCluster, name -> showLoad(name, /* ofComputer= */ true));
    people = new PeopleCard(context, computers::hideInvitation);
    events = new EventsCard(context);
    storage = new StorageCard(context, localCluster.computer());
    diagram.setOnClick(name -> showLoad(name, /* ofComputer= */ false));
    diagramCard = new TitledCard(texts.get("services.picture"), diagram);
    diagram.setMinHeight(ClusterDiagram.USE_PREF_SIZE);
    diagramCard.setMinHeight(TitledCard.USE_PREF_SIZE);
    faultsCard = new TitledCard(texts.get("services.meaning"), faults);
    kafka = new KafkaTopicsCard(texts);
    chunks = new ChunksCard(context);
    details = Buttons.toggle("service-details", texts.get("services.details"));
    details.setOnAction(event -> refresh());
    Stream.of(faultsCard, kafka).forEach(card -> card.setMinHeight(TitledCard.USE_PREF_SIZE));
    VBox page = new VBox(body);
    page.getStyleClass().add("page");
    VBox.setVgrow(body, Priority.ALWAYS);
    ScrollPane node = Nodes.scrolling(page);
    node.setFitToHeight(true);
    setContent(node);
    logs = Buttons.toggle("cluster-log", texts.get("services.showLog"));
    buttons = new LocalClusterButtons(context, localCluster, this::loadLocalStatus);
    setBar(List.of(), Stream.concat(Stream.of(logs), buttons.nodes().stream()).toList());
    links = new MonitoringLinks(texts, browser);
    log = LogCard.ofCluster(texts, context.tasks());
    log.card().getStylesheets().add(StyleSheets.sheet("page/run/run.css"));
    VBox.setVgrow(log.card(), Priority.ALWAYS);

    logs.setGraphic(new FontIcon(Material2MZ.NOTES));

    logs.setMinWidth(ToggleButton.USE_PREF_SIZE);
    logs.setOnAction(event -> refresh());
  }

  private void refresh() {
    ConnectionState state = context.connection().state().get();
    boolean nowhere = state instanceof ConnectionState.NoCluster && status == null;
    buttons.show(
        context.usesLocalCluster() ? status : null,
        context.preferences().get().cluster() != null
            && !(state instanceof ConnectionState.Connected));
    computers.showButtons();
    boolean focused = logs.isFocused();
    logs.setDisable(nowhere);
    if (nowhere && state instanceof ConnectionState.NoCluster none) {
      Topology home = none.topology();
      Nodes.setIfChanged(
          body.getChildren(),
          home.isJoined()
              ? List.of(stopped.node(home), computers, otherClusters)
              : List.of(
                  stopped.node(home),
                  computers,
                  mode.node(home.isEmbedded()),
                  storage,
                  otherClusters));
      if (focused) {
        focus();
      }
      return;
    }
    if (logs.isSelected() || state instanceof ConnectionState.Refused) {
      Nodes.setIfChanged(body.getChildren(), List.of(logs.isSelected() ? log.card() : computers));
      return;
    }
    // What the master said before it fell silent is not the present state.
    boolean current = state instanceof ConnectionState.Connected;
    showCluster(current ? context.snapshot() : ClusterSnapshot.EMPTY);
  }

  private void showCluster(ClusterSnapshot snapshot) {
    ServicesViewModel viewModel =
        new ServicesViewModel(
            texts, snapshot, context.usesLocalCluster() ? status : null, cacheHits);
    boolean known = snapshot.cluster() != null || viewModel.localStatus() != null;
    diagram.show(known ? viewModel.rows() : lastKnownRows());
    showFaults(snapshot.cluster(), viewModel.isAllWell());
    kafka.show(snapshot.kafka());
    diagramCard.note().setText(note(snapshot.cluster()));
    boolean embedded = isEmbedded();
    diagramCard.setTitle(texts.get(embedded ? "services.embedded" : "services.picture"));
    List<Node> cards = new ArrayList<>(List.of(computers, people, events, diagramCard, faultsCard));
    if (!embedded) {
      cards.addAll(details.isSelected() ? List.of(details, kafka, chunks) : List.of(details));
    }
    if (context.usesLocalCluster()) {
      cards.add(storage);
    }
    if (context.usesLocalCluster() && status != null && !LocalClusterControl.isJoined(status)) {
      cards.add(mode.node(embedded));
    }
    Nodes.setIfChanged(body.getChildren(), cards);
  }

  /** Asks the supervisor's status for the mode while the master is silent. */
  private boolean isEmbedded() {
    ClusterSnapshot last = context.snapshot();
    return last.cluster() != null
        ? last.isEmbedded()
        : context.usesLocalCluster() && status != null && status.isEmbedded();
  }

  private List<List<ServiceSummary>> lastKnownRows() {
    return new ServicesViewModel(texts, context.snapshot(), null, cacheHits).unknownRows();
  }

  private String note(@Nullable ClusterView view) {
    LocalClusterStatus now = status;
    if (view == null) {
      boolean stopping = now != null && !now.phase().isAlive();
      return stopping ? "" : texts.get("shell.connecting");
    }
    return now == null || !context.usesLocalCluster() || now.totalMemory() == 0
        ? view.version()
        : texts.get(
            "services.embeddedFacts", view.version(), texts.formats().bytes(now.totalMemory()));
  }

  private void showFaults(@Nullable ClusterView view, boolean allWell) {
    List<Node> notes = new ArrayList<>();
    if (context.usesLocalCluster() && status != null && !status.phase().isAlive()) {
      // Services that do not respond any more are no problem now.
      faults.getChildren().setAll(LabelFactory.wrapped(texts.get("services.stopping"), "muted"));
      return;
    }
    if (view != null) {
      ServiceProblems.detailed(texts, view).forEach(problem -> notes.add(problem.box()));
    }
    if (notes.isEmpty()) {
      String well = isEmbedded() ? "services.embeddedWell" : "services.allWell";
      String key = view == null ? "services.starting" : allWell ? well : "services.changing";
      notes.add(LabelFactory.wrapped(texts.get(key), "muted"));
    }
    if (view != null && !isEmbedded() && details.isSelected()) {
      boolean one = view.health().copies() < 2;
      notes.add(
          LabelFactory.wrapped(
              texts.get(one ? "services.oneCopy" : "services.twoCopies"), "caption"));
    }
    if (view != null) {
      notes.add(LabelFactory.wrapped(texts.get("services.windowNote"), "caption"));
      liveSource().ifPresent(text -> notes.add(LabelFactory.wrapped(text, "caption")));
    }
    notes.add(links);
    faults.getChildren().setAll(notes);
  }

  /** Says where the live metrics come from, while some arrive. */
  private Optional<String> liveSource() {
    FeedStatus feed = context.live().status().get();
    String master = isEmbedded() ? "services.fromEmbedded" : "services.fromMaster";
    String key = feed.source() == FeedStatus.Source.KAFKA ? "services.fromKafka" : master;
    return feed.delayMillis() < 0
        ? Optional.empty()
        : Optional.of(texts.get(key) + " " + texts.get("services.delay", feed.delayMillis()));
  }

  /** Returns the service of a box. Two boxes of the embedded mode show titles instead of names. */
  private String idOf(String box) {
    return Map.of(
            ServiceNames.title(texts, "storage"), "storage", texts.get("health.worker"), "worker-1")
        .getOrDefault(box, box);
  }

  private void showLoad(String name, boolean ofComputer) {
    if (load == null) {
      load = new LoadDialog(context, node().getScene().getWindow());
    }
    load.show(ofComputer ? name : idOf(name), name, ofComputer);
  }

  private void poll() {
    loadLocalStatus();
    computers.poll();
    people.poll();
    events.poll();
    if (load != null) {
      load.poll();
    }
    if (context.usesLocalCluster()
        && (polls % POLLS_PER_STORAGE_CHECK == 0 || storage.isOutdated())) {
      storage.poll();
    }
    if (body.getChildren().contains(chunks)) {
      chunks.refresh();
    }
    if (polls++ % POLLS_PER_MONITORING_CHECK == 0 || links.isEmpty()) {
      loadMonitoringFacts();
    }
  }

  private void readLog() {
    if (logs.isSelected()) {
      log.refresh();
    }
  }

  private record MonitoringFacts(List<MonitoringLinks.MonitoringPage> pages, OptionalDouble hits) {}

  private void loadMonitoringFacts() {
    Optional<ClusterAddress> cluster = context.connection().address();
    if (cluster.isEmpty() || !context.isConnected() || context.usesRemoteCluster()) {
      return;
    }
    ClusterAddress at = cluster.get();
    if (isEmbedded()) {
      links.show(List.of(MonitoringLinks.rest(at)));
      return;
    }
    context.start(
        BackgroundTask.unlisted(
                texts.get("services.title"),
                progress -> new MonitoringFacts(MonitoringLinks.find(at), CacheHitRate.of(at)))
            .onSuccess(facts -> {
              links.show(facts.pages());
              cacheHits = facts.hits();
            })
            .onFailure(failure -> links.show(List.of())));
  }

  private void loadLocalStatus() {
    context.start(
        BackgroundTask.unlisted(texts.get("services.title"), progress -> localCluster.status())
            .onSuccess(now -> {
              status = now.orElse(null);
              refresh();
            })
            .onFailure(failure -> status = null));
  }

  /** Without a cluster, there is no log either. */
  @Override
  public void focus() {
    if (logs.isDisabled()) {
      KeyboardFocus.moveInto(body);
    } else {
      logs.requestFocus();
    }
  }

  @Override
  public void onOpened() {
    logs.setSelected(false);
    refresh();
  }

  @Override
  public void onShown() {
    context.connection().snapshot().addListener(clusterListener);
    context.connection().state().addListener(clusterListener);
    refresh();
    polls = 0;
    poll();
    pollTimer.play();
    log.show(context.connection().log());
    logTimer.play();
  }

  @Override
  public void onHidden() {
    pollTimer.stop();
    logTimer.stop();
    context.connection().snapshot().removeListener(clusterListener);
    context.connection().state().removeListener(clusterListener);
  }
}
