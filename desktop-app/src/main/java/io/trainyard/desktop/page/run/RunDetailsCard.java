package io.trainyard.desktop.page.run;

import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.Origin;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.CardTabs;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.PanelCard;
import io.trainyard.desktop.log.LogCard;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/**
 * A card with the log of a run, its configuration and origin, and its attempts. Use it on the
 * JavaFX thread.
 */
final class RunDetailsCard {
  private static final double FACT_WIDTH = 340;

  private final PageContext context;
  private final Translations texts;
  private final FlowPane configuration = new FlowPane(48, 9);
  private final Label modelChoice = LabelFactory.optional("muted");
  private final VBox attempts = new VBox();
  private final LogCard log;

  private final CardTabs choice = new CardTabs();

  private final PanelCard card;

  /** A name and its value. */
  private record Fact(String name, String value) {}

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
    Node settings = scrolled(new VBox(12, modelChoice, configuration));
    Node attemptsPane = scrolled(attempts);
    choice.add(texts.get("run.log"), () -> show(log.lines(), log.tools()));
    choice.add(texts.get("run.configuration"), () -> show(settings, List.of()));
    choice.add(texts.get("run.attempts"), () -> show(attemptsPane, List.of()));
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
    configuration.getChildren().setAll(facts(run).stream().map(this::row).toList());
    ModelChoice why = run.choice();
    modelChoice.setText(why == null ? "" : ReasonTexts.of(texts, why));

    attempts.getChildren().setAll(attemptRows(run));
  }

  private List<Fact> facts(RunView run) {
    LocalFormats formats = texts.formats();
    List<Fact> facts = new ArrayList<>();
    String dataset = context.snapshot().datasets().of(run);
    fact(facts, "model", new RunTexts(texts).model(run));
    fact(facts, "dataset", dataset);
    HyperparameterFacts.of(texts, run).forEach((name, value) -> facts.add(new Fact(name, value)));
    WorkerFacts workers = new WorkerFacts(texts, run, context.snapshot().lostWorkers());
    workers.workers().ifPresent(text -> fact(facts, "workers", text));
    workers.threads().ifPresent(text -> fact(facts, "threads", text));
    workers.speeds().forEach((worker, speed) -> facts.add(new Fact(worker, speed)));
    workers.computers().forEach((computer, work) -> facts.add(new Fact(computer, work)));
    workers.exchange().ifPresent(text -> fact(facts, "exchange", text));
    run.steering().forEach(steering -> facts.add(steered(steering)));
    RunResult result = run.result();
    if (result != null) {
      Integer best = result.bestEpoch();
      int folds = run.hyperparameters().folds();
      if (best != null) {
        fact(facts, folds > 1 ? "meanBestEpoch" : "bestEpoch", Integer.toString(best));
      }
      fact(
          facts,
          "parameters",
          (folds > 1 ? folds + " × " : "") + formats.integer(result.parameters()));
      fact(facts, "weights", "sha256 " + result.modelId().substring(0, 8) + "…");
      fact(facts, "size", formats.bytes(result.modelBytes()));
    }
    Checkpoint checkpoint = run.checkpoint();
    if (checkpoint != null) {
      fact(facts, "checkpoint", formats.integer(checkpoint.iteration()));
    }
    Lineage parent = run.parent();
    if (parent != null) {
      String kind = texts.of("run.parent.", parent.kind());
      fact(facts, "parent", kind + " " + parent.runId());
    }
    Origin origin = run.origin();
    if (origin != null) {
      fact(facts, "imported", origin.cluster() + ", " + formats.dayAndTime(origin.exportedAt()));
    }
    fact(facts, "id", run.runId());
    fact(facts, "submitted", formats.dayAndTime(run.submittedAt()));
    if (!run.tags().isEmpty()) {
      fact(facts, "tags", String.join(", ", run.tags()));
    }
    return facts;
  }

  private Fact steered(Steering steering) {
    String key = steering.key() == SteerKey.LEARNING_RATE ? "learningRate" : "epochs";
    String value = texts.formats().shortest(steering.value());
    Long after = steering.iteration();
    return new Fact(
        texts.get("run.fact.steered." + key),
        after == null
            ? texts.get("run.fact.notApplied", value)
            : texts.get("run.fact.applied", value, texts.formats().integer(after)));
  }

  private void fact(List<Fact> facts, String key, String value) {
    facts.add(new Fact(texts.get("run.fact." + key), value));
  }

  private List<Node> attemptRows(RunView run) {
    List<Node> rows = new ArrayList<>();
    for (AttemptView attempt : run.attempts()) {
      String worker = attempt.worker() == null ? LocalFormats.NONE : attempt.worker();
      rows.add(
          row(new Fact(texts.get("run.attempt", attempt.number(), worker), outcome(run, attempt))));
    }
    if (rows.isEmpty()) {
      rows.add(LabelFactory.placeholder(texts.get("run.attempts.empty")));
    }
    return rows;
  }

  private String outcome(RunView run, AttemptView attempt) {
    Long from = attempt.resumedFrom();
    String word = new RunTexts(texts).outcome(run, attempt);
    return from == null || from == 0
        ? word
        : texts.get("run.attempt.from", word, texts.formats().integer(from));
  }

  private Node row(Fact fact) {
    Label name = LabelFactory.of(fact.name(), "fact-name");
    name.setMinWidth(Region.USE_PREF_SIZE);

    Label value = LabelFactory.of(fact.value(), "fact-value");
    value.setTooltip(new Tooltip(fact.value()));
    HBox row = new HBox(name, LabelFactory.spacer(), value);
    row.setPrefWidth(FACT_WIDTH);
    row.getStyleClass().add("fact");
    return row;
  }
}
