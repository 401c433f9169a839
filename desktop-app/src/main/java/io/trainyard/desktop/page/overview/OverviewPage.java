package io.trainyard.desktop.page.overview;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.control.ClickableNode;
import io.trainyard.desktop.control.EmptyStatePanel;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.page.PageName;
import io.trainyard.desktop.page.TitledPage;
import io.trainyard.desktop.page.datasets.DropInvitation;
import io.trainyard.desktop.page.runs.RunEntry;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.beans.value.ChangeListener;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.kordamp.ikonli.material2.Material2OutlinedAL;

/** Shows active, queued and finished runs, and the state of the services. */
public final class OverviewPage extends TitledPage {
  private static final int MAX_WAITING = 5;
  private static final int MIN_ENDED = 4;
  private static final int MAX_ENDED = 14;
  private static final double HEIGHT_ABOVE_ENDED = 530;
  private static final double ENDED_ROW_HEIGHT = 38;
  private static final double MIN_WIDTH_FOR_TWO_COLUMNS = 1050;
  private static final Duration REDRAW_INTERVAL = Duration.millis(250);

  private final PageContext context;
  private final Translations texts;
  private final ActiveRunCards active;
  private final VBox waiting = new VBox();
  private final TitledCard waitingCard;
  private final VBox endedBody = new VBox();
  private final EndedRunsTable ended;
  private final ServicesCard services;
  private final DropInvitation invitation;
  private final VBox left = new VBox(16);
  private final VBox page = new VBox();
  private final ScrollPane node;
  private final ChangeListener<Object> clusterListener = (o, before, now) -> refresh();
  private final Timeline redrawTimer = new Timeline();
  private boolean isNarrow;

  public OverviewPage(PageContext context) {
    super(PageName.OVERVIEW, context.texts());
    this.context = context;
    this.texts = context.texts();
    this.active = new ActiveRunCards(context);
    this.waitingCard = new TitledCard(texts.get("overview.waiting"), waiting);
    this.ended = new EndedRunsTable(context);
    this.services = new ServicesCard(context);
    this.invitation = new DropInvitation(context);
    invitation.managedProperty().bind(invitation.visibleProperty());
    active.node().visibleProperty().bind(invitation.visibleProperty().not());
    active.node().managedProperty().bind(active.node().visibleProperty());
    this.node = build();
    redrawTimer.getKeyFrames().add(new KeyFrame(REDRAW_INTERVAL, event -> active.draw()));
    redrawTimer.setCycleCount(Timeline.INDEFINITE);
  }

  private ScrollPane build() {
    Hyperlink all = new Hyperlink(texts.get("overview.allRuns"));
    all.setOnAction(event -> context.navigation().open(PageName.RUNS));
    TitledCard endedCard = new TitledCard(texts.get("overview.ended"), endedBody).withAction(all);
    VBox.setVgrow(endedCard, Priority.ALWAYS);
    VBox.setVgrow(endedBody, Priority.ALWAYS);
    left.getChildren().setAll(waitingCard, endedCard);
    HBox.setHgrow(left, Priority.ALWAYS);
    page.getStyleClass().add("page");
    arrange(false);
    ScrollPane scroll = new ScrollPane(page);
    scroll.setFitToWidth(true);
    scroll.setFitToHeight(true);
    scroll
        .widthProperty()
        .addListener((o, before, now) -> arrange(now.doubleValue() < MIN_WIDTH_FOR_TWO_COLUMNS));
    return scroll;
  }

  /** Shows the services beside the runs or, in a narrow window, below them. */
  private void arrange(boolean narrow) {
    if (page.getChildren().isEmpty() || narrow != isNarrow) {
      isNarrow = narrow;
      services.setWide(narrow);
      Pane below =
          narrow ? new VBox(16, left, services.node()) : new HBox(16, left, services.node());
      VBox.setVgrow(below, Priority.ALWAYS);
      page.getChildren().setAll(invitation, active.node(), below);
    }
  }

  private void refresh() {
    ClusterSnapshot snapshot = context.connection().snapshot().get();
    OverviewViewModel viewModel = OverviewViewModel.of(snapshot.runs(), snapshot.searches());
    invitation.setVisible(snapshot.runs().isEmpty());
    active.show(viewModel.active());
    ClickableNode.updateKeepingFocus(waiting, () -> showWaiting(viewModel.waiting()));
    showEnded(viewModel.ended());
    services.show(snapshot);
  }

  private void showWaiting(List<RunView> queue) {
    waiting.getChildren().clear();
    waitingCard.note().setText(queue.isEmpty() ? "" : texts.get("overview.runs", queue.size()));
    int position = 1;
    for (RunView run : queue.stream().limit(MAX_WAITING).toList()) {
      waiting.getChildren().add(waitingLine(position++, run));
    }
    if (queue.isEmpty()) {
      waiting.getChildren().add(LabelFactory.wrapped(texts.get("overview.nothingWaits"), "muted"));
    }
  }

  private Node waitingLine(int position, RunView run) {
    Label number = LabelFactory.muted(Integer.toString(position));
    number.setMinWidth(22);
    HBox name =
        LabelFactory.line(
            6,
            LabelFactory.strong(RunTexts.name(run)),
            LabelFactory.caption(new RunTexts(texts).model(run)));
    name.setMinWidth(180);
    name.setPrefWidth(220);
    String reason = ReasonTexts.of(texts, run);
    HBox line = LabelFactory.line(10, number, name, LabelFactory.of(reason, "card-note"));
    line.getStyleClass().addAll("row", "pickable");
    line.setId(run.runId());
    String description = RunTexts.name(run) + ", " + reason;
    ClickableNode.makeClickable(line, description, () -> context.navigation().openRun(run.runId()));
    return line;
  }

  private void showEnded(List<RunEntry> entries) {
    if (entries.isEmpty()) {
      endedBody
          .getChildren()
          .setAll(
              new EmptyStatePanel(
                  Material2OutlinedAL.ASSIGNMENT_TURNED_IN,
                  texts.get("overview.nothingEnded"),
                  texts.get("overview.nothingEndedHint")));
      return;
    }
    ended.show(entries.stream().limit(fittingRows()).toList());
    if (!endedBody.getChildren().contains(ended.node())) {
      endedBody.getChildren().setAll(ended.node());
    }
  }

  /** The number of rows that fit without scrolling. */
  private long fittingRows() {
    long lines = (long) ((node.getHeight() - HEIGHT_ABOVE_ENDED) / ENDED_ROW_HEIGHT);
    long left = active.hasMore() ? lines - 1 : lines;
    return Math.max(MIN_ENDED, Math.min(MAX_ENDED, left));
  }

  @Override
  public Node node() {
    return node;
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
    active.clear();
  }

  @Override
  public void close() {
    onHidden();
  }
}
