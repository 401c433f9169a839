package io.trainyard.desktop.page.run.result;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Remedy;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.shared.change.DatasetChanges;
import io.trainyard.desktop.shared.command.RunCommandExecutor;
import io.trainyard.desktop.shared.model.ImprovementLine;
import java.util.Objects;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The result of a run: the verdict with its findings, then the evidence. */
public final class ResultView extends VBox {
  private static final double MIN_EVIDENCE_HEIGHT = 200;

  private final PageContext context;
  private final Runnable addItems;
  private final ResultViewModel viewModel;
  private final RunCommandExecutor commands;
  private final ImprovementLine improvement;
  private final FineTuneButton fineTune;
  private final VerdictCard verdict;
  private final AssessmentCard evidence;
  private @Nullable RunView run;

  /** {@code addItems} opens the place where the user adds items. */
  public ResultView(DatasetChanges changes, Runnable addItems) {
    this.context = changes.context();
    this.addItems = addItems;
    this.viewModel = new ResultViewModel(context);
    this.commands = new RunCommandExecutor(context);
    this.improvement = new ImprovementLine(context);
    this.fineTune = new FineTuneButton(context, this::apply);
    this.verdict = new VerdictCard(context.texts(), improvement, fineTune.node(), this::apply);
    this.evidence = new AssessmentCard(viewModel, changes);
    evidence.node().setMinHeight(MIN_EVIDENCE_HEIGHT);
    evidence.node().setPrefHeight(MIN_EVIDENCE_HEIGHT);
    setVgrow(evidence.node(), Priority.ALWAYS);
    getStyleClass().add("run-column");
    getChildren().addAll(verdict, evidence.node());
    viewModel.assessment().addListener((o, before, now) -> now.ifPresent(this::showAssessment));
    // Two thresholds can have the same assessment.
    viewModel
        .threshold()
        .addListener(
            (o, before, now) -> viewModel.assessment().get().ifPresent(this::showThreshold));
    viewModel
        .failure()
        .addListener(
            (o, before, now) -> now.ifPresentOrElse(evidence::showFailure, evidence::showLoading));
  }

  /** Shows a run that has succeeded, and loads its assessment. */
  public void show(RunView next) {
    run = next;
    verdict.show(next, Objects.requireNonNull(next.result()));
    evidence.showLoading();
    viewModel.show(next);
    improvement.showBeside(next);
    fineTune.show(next);
  }

  private void showAssessment(Assessment loaded) {
    Assessment assessment = loaded.current();
    RunView shown = Objects.requireNonNull(run);
    // The master adds what it knows about the dataset, and drops the advice that was taken.
    if (!assessment.findings().isEmpty() || assessment.curve() != null) {
      verdict.show(shown, Objects.requireNonNull(shown.result()).withAssessment(assessment));
    }
    verdict.showWorstSeries(assessment);
    showThreshold(loaded);
    evidence.show(shown, assessment);
  }

  private void showThreshold(Assessment assessment) {
    verdict.showThreshold(assessment, viewModel.threshold().get());
  }

  private void apply(Remedy remedy) {
    if (remedy.action().equals(Remedy.INSPECT)) {
      evidence.openMistakes();
    } else if (remedy.action().equals(Remedy.ADD_DATA)) {
      addItems.run();
    } else if (remedy.action().equals(Remedy.LEAVE_OUT)) {
      context.navigation().open(PageName.DATA);
    } else if (remedy.request().get(Remedy.THRESHOLD) instanceof Number proposed) {
      viewModel.storeThreshold(proposed.doubleValue());
      evidence.openThreshold();
    } else {
      commands.follow(remedy, Objects.requireNonNull(run), null);
    }
  }
}
