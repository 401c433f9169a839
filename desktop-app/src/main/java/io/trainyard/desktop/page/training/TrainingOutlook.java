package io.trainyard.desktop.page.training;

import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Predicts what happens after the user starts the training, from the latest cluster state.
 *
 * @param dataset the selected dataset; null if it is not stored yet
 */
record TrainingOutlook(
    Translations texts,
    NewTrainingViewModel form,
    ClusterSnapshot snapshot,
    @Nullable DatasetView dataset,
    CardNetworks networks) {

  /** The steps in order, one sentence each. */
  List<String> steps() {
    List<String> steps = new ArrayList<>();
    steps.add(queueStep());
    if (dataset == null) {
      steps.add(texts.get("training.will.store"));
    }
    ModelOption model = form.model().get();
    form.additional()
        .encoder(model)
        .map(encoder ->
            texts.get(
                encoder.forecasts() ? "training.will.forecast" : "training.will.encode",
                encoder.key()))
        .ifPresent(steps::add);
    if (form.additional().fineTunes(model)) {
      steps.add(texts.get("training.will.fineTune"));
    }
    if (form.folds() > 1) {
      steps.add(texts.get("training.will.folds", form.folds()));
    }
    if (form.growsTrees()) {
      steps.add(texts.get("training.will.trees"));
    }
    clockStep().or(this::iterationsStep).ifPresent(steps::add);
    steps.add(texts.get("training.will.keep"));
    return steps;
  }

  private Optional<String> clockStep() {
    ModelOption model = form.model().get();
    NetworkPreview preview = networks.of(model).orElse(null);
    Hyperparameters run = preview == null ? null : preview.hyperparameters();
    if (preview == null || run == null || !form.additional().isTimed(model)) {
      return Optional.empty();
    } else if (TimeText.secondsOf(run) == 0) {
      return Optional.of(texts.get("training.will.untimed"));
    }
    boolean spare =
        preview.problem() == null && preview.expectedSeconds() < TimeText.secondsOf(run);
    String key = spare ? "training.will.spare" : "training.will.clock";
    return Optional.of(texts.get(key, TimeText.in(run.additional()), run.epochs()));
  }

  private Optional<String> iterationsStep() {
    return form.iterationsPerEpoch()
        .filter(each -> form.epochsError().isEmpty())
        .map(each ->
            texts.get(
                stopsEarly() ? "training.will.stop" : "training.will.learn",
                each * Integer.parseInt(form.epochs().get().strip())));
  }

  private boolean stopsEarly() {
    return form.additional()
        .request(form.model().get())
        .containsKey(HyperparameterCatalog.PATIENCE.key());
  }

  private String queueStep() {
    ClusterView view = snapshot.cluster();
    if (view == null) {
      return texts.get("training.will.unknown");
    }
    Optional<WorkerView> free =
        view.workers().stream()
            .filter(worker -> worker.isUp() && worker.freeSlots() > 0)
            .findFirst();
    if (free.isPresent() && view.queued() == 0) {
      return texts.get("training.will.start", free.get().workerId());
    }
    return snapshot.hasWorkerOnDemand() && view.queued() == 0
        ? texts.get("training.will.wake")
        : texts.get("training.will.wait", view.queued());
  }

  Optional<Duration> estimatedTime() {
    return networks.timeOf(form.model().get()).filter(time -> form.epochsError().isEmpty());
  }
}
