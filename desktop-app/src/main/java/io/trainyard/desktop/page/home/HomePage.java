package io.trainyard.desktop.page.home;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.team.Role;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.context.Navigation;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.ClickableNode;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ServiceProblems;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.page.Page;
import io.trainyard.desktop.shared.dataset.DropInvitation;
import io.trainyard.desktop.shared.runs.RunEntry;
import io.trainyard.desktop.shared.runs.RunEntryTexts;
import io.trainyard.desktop.task.UiTimers;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.ScriptTexts;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.animation.Timeline;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ChangeListener;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

/** The drop zone, and the user's active runs and latest models. A viewer sees everyone's. */
public final class HomePage extends Page {
  private static final int MAX_WAITING = 5;
  private static final int MAX_ENDED = 8;
  private static final Duration REDRAW_INTERVAL = Duration.millis(250);

  private final ActiveRunCards active;
  private final VBox problems = new VBox(8);
  private final VBox waiting = new VBox();
  private final TitledCard waitingCard;
  private final VBox ended = new VBox();
  private final DropInvitation invitation;
  private final ScrollPane node;
  private final ChangeListener<Object> clusterListener = (o, before, now) -> refresh();
  private final Timeline redrawTimer;

  public HomePage(PageContext context) {
    super(PageName.HOME, context);

    this.active = new ActiveRunCards(context);
    this.waitingCard = new TitledCard(texts.get("home.waiting"), waiting);
    this.invitation = new DropInvitation(context);
    setBar(List.of(), List.of(newTrainingButton(context)));
    this.node = build();
    setContent(node);
    this.redrawTimer = UiTimers.every(REDRAW_INTERVAL, active::draw);
  }

  private ScrollPane build() {
    Hyperlink all = new Hyperlink(texts.get("home.allRuns"));
    all.setOnAction(event -> context.navigation().open(PageName.MODELS));
    TitledCard endedCard = new TitledCard(texts.get("home.ended"), ended).withAction(all);
    Map.of(problems, problems, waitingCard, waiting, endedCard, ended)
        .forEach(
            (part, lines) -> part.visibleProperty().bind(Bindings.isNotEmpty(lines.getChildren())));
    VBox page = new VBox(problems, invitation, active, waitingCard, endedCard);
    page.getChildren().forEach(part -> part.managedProperty().bind(part.visibleProperty()));
    VBox.setVgrow(invitation, Priority.ALWAYS);
    page.getStyleClass().add("page");
    return Nodes.scrolling(page);
  }

  private void refresh() {
    ClusterSnapshot snapshot = context.snapshot();
    List<RunView> shown =
        snapshot.me().role() == Role.VIEWER ? snapshot.runs() : snapshot.ownRuns();
    HomeViewModel runs = HomeViewModel.of(shown, snapshot.searches());
    invitation.setCompact(!shown.isEmpty());
    node.setFitToHeight(shown.isEmpty());
    active.show(runs.active());
    waitingCard.note().setText(texts.get("home.runs", runs.waiting().size()));
    fill(waiting, runs.waiting().stream().limit(MAX_WAITING), this::waitingLine);
    fill(ended, runs.ended().stream().limit(MAX_ENDED), this::endedLine);
    // Without an answer of the cluster, the last known problems would look like the present ones.
    boolean current = context.isConnected();
    fill(
        problems,
        Stream.ofNullable(current ? snapshot.cluster() : null)
            .flatMap(view -> ServiceProblems.plain(texts, view).stream()),
        ServiceProblems.Entry::box);
  }

  /** Unchanged lines stay, because a line that is replaced during a click loses the click. */
  private <T> void fill(VBox lines, Stream<T> next, Function<T, Node> line) {
    List<T> all = next.toList();
    Object shown = List.of(all, context.snapshot().datasets());
    if (!shown.equals(lines.getUserData())) {
      lines.setUserData(shown);
      List<Node> nodes = all.stream().map(line).toList();
      ClickableNode.updateKeepingFocus(lines, () -> lines.getChildren().setAll(nodes));
    }
  }

  private Node waitingLine(RunView run) {
    String reason = ReasonTexts.of(texts, run);
    Runnable open = () -> context.navigation().openRun(run.runId());
    return line(run.runId(), RunTexts.name(run), reason, open, LabelFactory.muted(reason));
  }

  /** The line of a search shows the result of the run that it advises, or of its best trial. */
  private Node endedLine(RunEntry entry) {
    RunEntryTexts words = new RunEntryTexts(texts);
    StatePill state = new StatePill();
    words.showState(entry, state);
    Label ago = LabelFactory.caption("");
    Callable<String> since = () -> texts.formats().ago(entry.endedAt(), context.clock().instant());
    ago.textProperty().bind(Bindings.createStringBinding(since, context.connection().snapshot()));
    ago.setMinWidth(84);
    ago.setAlignment(Pos.CENTER_RIGHT);
    Label score = new Label(figure(entry));
    score.setMinWidth(Label.USE_PREF_SIZE);
    String data =
        entry.run().script() == null
            ? context.snapshot().datasets().of(entry.run())
            : texts.modelNames().of(entry.run());
    String about = entry.group() == null ? data : words.size(entry.group());
    Navigation go = context.navigation();
    Runnable open =
        () -> entry.searchId().ifPresentOrElse(go::openSearch, () -> go.openRun(entry.id()));
    Node[] rest = {LabelFactory.caption(about), LabelFactory.spacer(), score, state, ago};
    return line(entry.id(), words.title(entry), words.state(entry), open, rest);
  }

  private static Node line(String id, String title, String state, Runnable open, Node... rest) {
    Label name = LabelFactory.strong(title);
    name.setMinWidth(Label.USE_PREF_SIZE);
    HBox line = LabelFactory.line(10, name);
    line.getChildren().addAll(rest);
    line.getStyleClass().addAll("row", "pickable");
    line.setId(id);
    ClickableNode.makeClickable(line, title + ", " + state, open);
    return line;
  }

  @Override
  public void onShown() {
    context.connection().snapshot().addListener(clusterListener);
    context.connection().state().addListener(clusterListener);
    refresh();
    redrawTimer.play();
  }

  @Override
  public void onHidden() {
    context.connection().snapshot().removeListener(clusterListener);
    context.connection().state().removeListener(clusterListener);
    redrawTimer.stop();
    active.show(List.of());
  }

  /** A search over a script shows its goal in its best trial. */
  private String figure(RunEntry entry) {
    return new ScriptTexts(texts)
        .result(entry.run(), context.snapshot().goalOf(entry.run()))
        .orElseGet(() -> new EstimateTexts(texts).figure(entry.run(), entry.conclusion()));
  }
}
