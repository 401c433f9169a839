package io.trainyard.desktop.page.training;

import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.desktop.cluster.ClusterSnapshot;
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
    encoder()
        .ifPresent(
            encoder ->
                steps.add(
                    texts.get(
                        encoder.forecasts() ? "training.will.forecast" : "training.will.encode",
                        encoder.key())));
    if (fineTunes()) {
      steps.add(texts.get("training.will.fineTune"));
    }
    if (form.folds() > 1) {
      steps.add(texts.get("training.will.folds", form.folds()));
    }
    if (form.growsTrees()) {
      steps.add(texts.get("training.will.trees"));
    }
    form.iterationsPerEpoch()
        .filter(each -> form.epochsError().isEmpty())
        .ifPresent(
            each ->
                steps.add(
                    texts.get(
                        stopsEarly() ? "training.will.stop" : "training.will.learn",
                        each * Integer.parseInt(form.epochs().get().strip()))));
    steps.add(texts.get("training.will.keep"));
    return steps;
  }

  private Optional<Encoder> encoder() {
    return form.additional().encoder(form.model().get());
  }

  private boolean fineTunes() {
    return form.additional().fineTunes(form.model().get());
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
