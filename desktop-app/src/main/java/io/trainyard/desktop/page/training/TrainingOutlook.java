package io.trainyard.desktop.page.training;

import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TabularRecipe;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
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

  private long items() {
    if (dataset == null) {
      return 0;
    }
    // With folds, all networks but one train on each item.
    return form.folds() > 1
        ? (form.folds() - 1) * (dataset.trainingItems() + dataset.validationItems())
        : dataset.trainingItems();
  }

  /** From the speed of the last such run on this dataset, or else from the master's estimate. */
  Optional<Duration> estimatedTime() {
    if (form.epochsError().isPresent()) {
      return Optional.empty();
    }
    if (items() == 0 || networks.ownLayers(form.model().get()).isPresent()) {
      return networks.timeOf(form.model().get());
    }
    long epochs = Long.parseLong(form.epochs().get().strip());
    return speed(run -> dataset != null && dataset.id().equals(run.datasetId()))
        .map(speed -> Duration.ofSeconds(Math.round(items() * epochs / speed)))
        .or(() -> networks.timeOf(form.model().get()))
        .or(
            () ->
                fineTunes()
                    ? encoder().flatMap(form.options()::timeOfFineTuning)
                    : form.options()
                        .timeOf(form.model().get())
                        .map(usual -> scaled(usual, epochs)));
  }

  /** With an encoder, nearly all the time goes into encoding, which happens once. */
  private Duration scaled(Duration usual, long epochs) {
    int usualEpochs = form.options().defaultsOf(form.model().get()).epochs();
    return encoder().isPresent() ? usual : usual.multipliedBy(epochs).dividedBy(usualEpochs);
  }

  private boolean hasTheSameLayers(RunView run) {
    return run.hyperparameters()
        .get(HyperparameterCatalog.LAYERS, run.model())
        .equals(form.additional().value(HyperparameterCatalog.LAYERS, form.model().get()));
  }

  /** The speed of the newest run with this model type and encoder that fits the condition. */
  private Optional<Double> speed(Predicate<RunView> condition) {
    return snapshot.runs().stream()
        .filter(run -> run.model() == form.model().get().type())
        .filter(run -> Encoder.of(run.hyperparameters()).equals(encoder()))
        .filter(run -> TabularRecipe.isUsedBy(run.hyperparameters()) == form.usesTabularRecipe())
        .filter(run -> run.hyperparameters().fineTunes() == fineTunes())
        .filter(this::hasTheSameLayers)
        .filter(condition)
        .map(RunView::result)
        .filter(Objects::nonNull)
        .map(RunResult::imagesPerSecond)
        .filter(speed -> speed > 0)
        .findFirst();
  }
}
