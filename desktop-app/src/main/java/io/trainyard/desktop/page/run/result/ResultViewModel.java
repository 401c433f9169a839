package io.trainyard.desktop.page.run.result;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.dataset.ItemList;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Assessment;
import io.trainyard.desktop.cluster.ClusterApi;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.task.BackgroundTask;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.property.ReadOnlyDoubleWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/** The assessment of a run's model, and what the user does about it. */
final class ResultViewModel {

  /** A model without a threshold predicts the more probable class. */
  static final double NO_THRESHOLD = 0.5;

  private final PageContext context;
  private final ReadOnlyObjectWrapper<Optional<Assessment>> assessment =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final ReadOnlyObjectWrapper<Optional<Exception>> failure =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final ReadOnlyDoubleWrapper threshold = new ReadOnlyDoubleWrapper(NO_THRESHOLD);
  private final ReadOnlyBooleanWrapper busy = new ReadOnlyBooleanWrapper(false);
  private @Nullable RunView run;

  private record Loaded(Assessment assessment, double threshold) {}

  ResultViewModel(PageContext context) {
    this.context = context;
  }

  ReadOnlyObjectProperty<Optional<Assessment>> assessment() {
    return assessment.getReadOnlyProperty();
  }

  /** Why the assessment could not be loaded. */
  ReadOnlyObjectProperty<Optional<Exception>> failure() {
    return failure.getReadOnlyProperty();
  }

  /** The threshold that is stored with the model. */
  ReadOnlyDoubleProperty threshold() {
    return threshold.getReadOnlyProperty();
  }

  ReadOnlyBooleanProperty busy() {
    return busy.getReadOnlyProperty();
  }

  /** Switches to a run that has succeeded. */
  void show(RunView next) {
    run = next;
    assessment.set(Optional.empty());
    load();
  }

  void load() {
    RunView shown = Objects.requireNonNull(run);
    failure.set(Optional.empty());
    context.start(
        BackgroundTask.unlisted(shown.runId(), progress -> fetch(shown))
            .onSuccess(loaded ->
                ifShown(
                    shown,
                    () -> {
                      threshold.set(loaded.threshold());
                      assessment.set(Optional.of(loaded.assessment()));
                    }))
            .onFailure(cause -> ifShown(shown, () -> failure.set(Optional.of(cause)))));
  }

  /** Loads some items of the dataset. The result is complete without them. */
  void loadSamples(Consumer<List<ItemSample>> show) {
    RunView shown = Objects.requireNonNull(run);
    String dataset = shown.training().datasetReference();
    context.start(
        BackgroundTask.unlisted(dataset, progress -> context.client().datasets().samples(dataset))
            .onSuccess(list -> ifShown(shown, () -> show.accept(list.samples())))
            .orLog("A result shows no samples"));
  }

  /**
   * Loads the test items of a cell of the confusion matrix, and blocks. It is for old models, which
   * have stored no predictions, so the master computes some.
   */
  ItemList testItems(String runId, String dataset, int actual, int predicted, String answer) {
    List<Long> at = context.client().models().testItems(runId, actual, predicted).positions();
    List<ItemSample> found =
        at.isEmpty() ? List.of() : context.client().datasets().items(dataset, "test", at).samples();
    return new ItemList(
        dataset,
        found.size(),
        IntStream.range(0, found.size())
            .mapToObj(i ->
                new ItemList.Item("test", at.get(i), found.get(i), answer, null, false, List.of()))
            .toList());
  }

  private Loaded fetch(RunView of) {
    try {
      int mistakes = LabelPresenters.of(LabelType.kindOf(of.scoreMetric())).mistakesInAssessment();
      Assessment found = context.client().models().assessment(of.runId(), mistakes, 0);
      Double stored =
          found.curve() == null ? null : context.client().models().find(of.runId()).threshold();
      return new Loaded(found, Objects.requireNonNullElse(stored, NO_THRESHOLD));
    } catch (TrainyardException e) {
      if (!ClusterApi.isNotFound(e)) {
        throw e;
      }
      // The model was deleted.
      return new Loaded(
          Assessment.of(Objects.requireNonNull(of.result()), classNames(of)), NO_THRESHOLD);
    }
  }

  /** If the dataset was deleted, the classes keep their numbers. */
  private List<String> classNames(RunView of) {
    String dataset = of.training().datasetReference();
    return ClusterApi.ifFound(() -> context.client().datasets().find(dataset).labels())
        .orElse(List.of());
  }

  /** Returns why the user may not store a threshold; empty if they may. */
  String refusal() {
    return run == null ? "" : context.access().refusal(Route.MODEL_THRESHOLD, run);
  }

  void storeThreshold(double value) {
    if (context.access().permits(refusal())) {
      RunView shown = Objects.requireNonNull(run);
      busy.set(true);
      context
          .run(
              context.texts().get("result.threshold.store"),
              progress -> context.client().models().setThreshold(shown.runId(), value),
              model -> ifShown(shown, this::load))
          .onEnd(() -> busy.set(false));
    }
  }

  private void ifShown(RunView asked, Runnable action) {
    if (run != null && run.runId().equals(asked.runId())) {
      action.run();
    }
  }
}
