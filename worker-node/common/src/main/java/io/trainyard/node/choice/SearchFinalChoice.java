package io.trainyard.node.choice;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.search.SearchFinal;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchSpace;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.contract.search.TrialSettingsGenerator;
import io.trainyard.engine.kind.ModelAdvice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Decides how a search on a dataset competes with its default run. */
public record SearchFinalChoice(RunSettings settings, TrainingData data) {
  /** Returns empty if the default run needs an encoder that is neither stored nor requested. */
  public Optional<SearchFinal> of(SearchRequest request, SearchSpec search) {
    ClusterResources cluster = settings.cluster();
    ModelAdvice advice = data.advice(cluster);
    if (!request.leavesModelOpen()
        && !advice.encoders().isEmpty()
        && !cluster.isStored(advice.encoders().get(0))) {
      return Optional.empty();
    }
    TaskRequest plain = plain(advice, request);
    TrainingSpec usual = data.noteIn(settings.complete(null, plain, GivenSettings.of(plain), data));
    // Trials leave out folds and trees, so that a search tries more settings.
    GivenSettings ofTrials = GivenSettings.ofTrials(plain, Map.of());
    TrainingSpec trial = settings.complete(null, plain, ofTrials, data);
    Set<String> additions = new TreeSet<>(usual.hyperparameters().additional().keySet());
    additions.removeAll(trial.hyperparameters().additional().keySet());
    boolean trains =
        !additions.isEmpty()
            && usual.model() == search.run().training().model()
            && Encoder.inFrontOf(usual.hyperparameters())
                .equals(Encoder.inFrontOf(search.run().training().hyperparameters()));
    additions.removeAll(request.common().additional().keySet());
    additions.removeAll(
        SearchSpace.parse(search.space(), search.run().training().model()).ranges().keySet());
    SearchFinal full = new SearchFinal(usual, List.copyOf(additions));
    return Optional.of(trains && fits(full, search) ? full : new SearchFinal(usual, null));
  }

  /** A user who has ruled out the pretrained forecaster does not want its download either. */
  private TaskRequest plain(ModelAdvice advice, SearchRequest request) {
    boolean without = advice.forecaster().isPresent() && GivenSettings.of(request).wantsNoEncoder();
    Map<String, Object> given =
        without ? Map.of(HyperparameterCatalog.ENCODER.key(), Encoder.NONE) : Map.of();
    return TaskRequest.ofDataset(data.view().id()).withAdditional(given);
  }

  /** A network can be too large for folds. That is no reason to refuse its search. */
  private boolean fits(SearchFinal full, SearchSpec search) {
    try {
      DatasetCompatibility.check(full.defaultRun(), data);
      for (Map<String, Object> values : TrialSettingsGenerator.all(search)) {
        TrainingSpec trial = TrialSettingsGenerator.run(search, 1, values);
        DatasetCompatibility.check(full.winner(trial.hyperparameters()), data);
      }
      return true;
    } catch (TrainyardException tooLarge) {
      return false;
    }
  }
}
