package io.trainyard.desktop.shared.model;

import io.trainyard.contract.internal.text.ImprovementSentences;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Improvement;
import io.trainyard.desktop.cluster.ClusterApi;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says whether a change of the data has helped. It is hidden if there is no model of an earlier
 * version.
 */
public final class ImprovementLine extends VBox {
  private static final Logger LOG = LoggerFactory.getLogger(ImprovementLine.class);

  private final PageContext context;
  private List<Optional<String>> asked = List.of();
  private @Nullable Estimate verdict;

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
        node -> node.filter(any -> question.equals(asked)).ifPresent(getChildren()::add);
    context.start(
        BackgroundTask.unlisted(
                runId, progress -> new ModelApi(context.connection()).improvement(runId, since))
            .onSuccess(found -> answer.accept(line(found)))
            .onFailure(failure -> answer.accept(failed(failure, runId, since))));
  }

  /** Shows the line below the verdict of a run, and does not repeat that verdict. */
  public void showBeside(RunView run) {
    verdict = EstimateTexts.of(run).orElse(null);
    show(run.runId(), Optional.empty());
  }

  private Optional<Node> line(Improvement it) {
    if (ImprovementSentences.addsNothingTo(verdict, it)
        || it.caveats().contains(Improvement.NO_EARLIER_MODEL)
        || it.caveats().contains(Improvement.OTHER_DATASET)) {
      return Optional.empty();
    }
    Translations texts = context.texts();
    ImprovementSentences words = new ImprovementSentences(texts.sentences());
    String tone =
        switch (it.outcome()) {
          case Improvement.BETTER -> "success-text";
          case Improvement.WORSE -> "danger-text";
          default -> "neutral";
        };
    Label outcome = LabelFactory.of(words.outcome(it) + ":", "strong", tone);
    outcome.setMinWidth(USE_PREF_SIZE);
    return Optional.of(new HBox(6, outcome, LabelFactory.wrapped(words.evidence(it), "note-text")));
  }

  /** The model may be gone, or the master too old to compare; other failures may pass. */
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
