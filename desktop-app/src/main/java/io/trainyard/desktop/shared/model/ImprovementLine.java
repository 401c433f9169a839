package io.trainyard.desktop.shared.model;

import io.trainyard.contract.internal.text.ImprovementSentences;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.RunChanges;
import io.trainyard.desktop.cluster.ClusterApi;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.SettingChangeTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says whether a change of the data or of the settings has helped. It is hidden if there is no
 * earlier model.
 */
public final class ImprovementLine extends VBox {
  private static final Logger LOG = LoggerFactory.getLogger(ImprovementLine.class);

  private final PageContext context;
  private List<Optional<String>> asked = List.of();
  private volatile boolean besideVerdict;

  public ImprovementLine(PageContext context) {
    this.context = context;
    getStyleClass().add("improvement");
    setMinHeight(USE_PREF_SIZE);
    Nodes.showWhile(this, Bindings.isNotEmpty(getChildren()));
  }

  public void clear() {
    asked = List.of();
    getChildren().clear();
  }

  /** Compares a run with an earlier one, which the master chooses if {@code since} is empty. */
  public void show(String runId, Optional<String> since) {
    List<Optional<String>> question = List.of(Optional.of(runId), since);
    if (question.equals(asked)) {
      return;
    }
    clear();
    asked = question;
    Consumer<Optional<Node>> answer =
        node ->
            node.filter(any -> question.equals(asked))
                .ifPresent(line -> getChildren().setAll(line));
    context.start(
        BackgroundTask.unlisted(runId, progress -> load(runId, since))
            .onSuccess(found -> answer.accept(found.get()))
            .onFailure(failure -> answer.accept(failed(failure, runId, since))));
  }

  /** Blocks, and returns what creates the line. */
  private Supplier<Optional<Node>> load(String runId, Optional<String> since) {
    ModelApi api = new ModelApi(context.connection());
    RunChanges.Effect effect = besideVerdict ? api.effect(runId) : null;
    if (effect != null) {
      return () ->
          Optional.ofNullable(effect.improvement())
              .filter(this::tellsSomething)
              .map(it -> lines(runId, effect, it));
    }
    Improvement found = api.improvement(runId, since);
    return () ->
        Optional.of(found).filter(this::tellsSomething).map(it -> line(it, words().evidence(it)));
  }

  /** Shows the line below the verdict of a run, and does not repeat that verdict. */
  public void showBeside(RunView run) {
    besideVerdict = true;
    show(run.runId(), Optional.empty());
  }

  private boolean tellsSomething(Improvement it) {
    Improvement.Relevance relevance = it.relevanceOrDefault();
    return relevance.sameData() && (relevance.addsToVerdict() || !besideVerdict);
  }

  private Node lines(String runId, RunChanges.Effect effect, Improvement it) {
    Translations texts = context.texts();
    String since = effect.sinceRunId();

    Label changes =
        LabelFactory.wrapped(
            texts.get("change.since", new SettingChangeTexts(texts).of(effect.settings())),
            "muted");
    Nodes.setShown(changes, !effect.settings().isEmpty());
    VBox lines = new VBox(2, line(it, words().evidence(effect)), changes);
    Nodes.fillWidth(lines);
    return LabelFactory.line(
        16,
        lines,
        Buttons.small(
            texts.get("change.compare"),
            () -> context.navigation().compare(List.of(since, runId))));
  }

  private ImprovementSentences words() {
    return new ImprovementSentences(context.texts().sentences());
  }

  private Node line(Improvement it, String evidence) {
    String tone =
        switch (it.outcome()) {
          case Improvement.BETTER -> "success-text";
          case Improvement.WORSE -> "danger-text";
          default -> "neutral";
        };
    Label outcome = LabelFactory.of(words().outcome(it) + ":", "strong", tone);
    outcome.setMinWidth(USE_PREF_SIZE);
    return new HBox(6, outcome, LabelFactory.wrapped(evidence, "note-text"));
  }

  /** The model may be gone; other failures may pass. */
  private Optional<Node> failed(Exception failure, String runId, Optional<String> since) {
    LOG.atDebug().setCause(failure).log("Two models could not be compared");
    if (ClusterApi.isNotFound(failure)) {
      return Optional.empty();
    }
    Button retry =
        Buttons.small(
            context.texts().get("models.retry"),
            () -> {
              clear();
              show(runId, since);
            });
    return Optional.of(
        LabelFactory.line(
            12, LabelFactory.wrapped(context.texts().get("change.notCompared"), "muted"), retry));
  }
}
