package io.trainyard.desktop.page.run;

import io.trainyard.contract.internal.facts.Fact;
import io.trainyard.contract.internal.facts.RunFacts;
import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.CardTabs;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.PanelCard;
import io.trainyard.desktop.log.LogCard;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * A card with the log of a run, its configuration and origin, and its attempts. Use it on the
 * JavaFX thread.
 */
final class RunDetailsCard {
  private static final double LABEL_WIDTH = 130;
  private static final double GAP = 32;

  private final PageContext context;
  private final Translations texts;
  private final HBox configuration = new HBox(GAP);
  private final VBox attempts = new VBox();
  private final LogCard log;

  private final CardTabs choice = new CardTabs();

  private final PanelCard card;
  private final ToggleButton configurationTab;
  private final ToggleButton attemptsTab;
  private @Nullable RunFacts pending;

  /**
   * Creates the card.
   *
   * @param log the log of the run, which is shown first
   */
  RunDetailsCard(PageContext context, LogCard log) {
    this.log = log;
    this.context = context;
    this.texts = context.texts();
    this.card = new PanelCard(choice);
    Node settings = scrolled(new VBox(configuration));
    Node attemptsPane = scrolled(attempts);
    choice.add(texts.get("run.log"), () -> show(log.lines(), log.tools()));
    configurationTab = choice.add(texts.get("run.configuration"), () -> show(settings, List.of()));
    attemptsTab = choice.add(texts.get("run.attempts"), () -> show(attemptsPane, List.of()));
    configurationTab.selectedProperty().addListener((o, before, now) -> showFacts());
    choice.select(0);
  }

  private void show(Node content, List<Node> tools) {
    card.tools(tools.toArray(Node[]::new)).body(content);
  }

  private static ScrollPane scrolled(Pane content) {
    content.getStyleClass().add("facts");
    ScrollPane pane = Nodes.scrolling(content);
    pane.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    pane.getStyleClass().add("facts-pane");
    return pane;
  }

  PanelCard card() {
    return card;
  }

  void show(RunView run) {
    log.setLive(!run.state().isTerminal());
    log.setHint(texts.get(run.script() == null ? "run.log.empty" : "script.noOutput"));
    ClusterSnapshot cluster = context.snapshot();
    RunFacts facts =
        new RunFacts(
            run,
            texts.sentences(),
            texts.formats()::dayAndTime,
            cluster.datasets().of(run),
            null,
            cluster.lostWorkers());
    // A script can have a thousand facts, which are laid out only while they are seen.
    pending = facts;
    showFacts();
    // A script runs once unless it is resumed.
    Nodes.setShown(attemptsTab, run.script() == null || run.attempts().size() > 1);
    if (!attemptsTab.isVisible() && attemptsTab.isSelected()) {
      choice.select(0);
    }
    attempts
        .getChildren()
        .setAll(run.attempts().stream().map(attempt -> row(fact(run, attempt))).toList());
    if (run.attempts().isEmpty()) {
      attempts.getChildren().add(LabelFactory.placeholder(texts.get("run.attempts.empty")));
    }
  }

  private void showFacts() {
    RunFacts facts = pending;
    if (facts == null || !configurationTab.isSelected()) {
      return;
    }
    pending = null;
    List<Node> groups =
        Stream.of(RunFacts.Group.values())
            .filter(group -> !facts.of(group).isEmpty())
            .map(group -> group(facts.title(group), facts.of(group)))
            .toList();
    int half = groups.size() / 2;
    configuration
        .getChildren()
        .setAll(column(groups.subList(0, half)), column(groups.subList(half, groups.size())));
  }

  /** Columns with the same preferred width share the card evenly. */
  private static Node column(List<Node> groups) {
    VBox column = new VBox(16, groups.toArray(Node[]::new));
    column.setPrefWidth(2 * LABEL_WIDTH);
    HBox.setHgrow(column, Priority.ALWAYS);
    return column;
  }

  private static Node group(String title, List<Fact> facts) {
    VBox group = new VBox(5, LabelFactory.of(title, "medium"));
    facts.forEach(fact -> group.getChildren().add(row(fact)));
    return group;
  }

  private Fact fact(RunView run, AttemptView attempt) {
    String worker = Objects.requireNonNullElse(attempt.worker(), LocalFormats.NONE);
    String outcome = new RunTexts(texts).outcome(run, attempt);
    Long from = attempt.resumedFrom();
    return new Fact(
        texts.get("run.attempt", attempt.number(), worker),
        from == null || from == 0
            ? outcome
            : texts.get("run.attempt.from", outcome, texts.formats().integer(from)));
  }

  private static Node row(Fact fact) {
    Label name = LabelFactory.wrapped(fact.label(), "fact-name");
    name.setMinWidth(LABEL_WIDTH);
    name.setPrefWidth(LABEL_WIDTH);
    HBox row = new HBox(name, LabelFactory.wrapped(fact.value(), "fact-value"));
    row.getStyleClass().add("fact");
    return row;
  }
}
