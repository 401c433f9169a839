package io.trainyard.node.worker;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.engine.diagnosis.FailedSettings;
import io.trainyard.engine.diagnosis.FailedSettings.Failure;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import java.util.Optional;
import java.util.stream.Stream;

/** Follows a run back through the runs that it clones, retries or continues. */
record Ancestors(RunRegistry registry) {
  /** Imported runs can name each other as their parents. */
  private static final int MAX_GENERATIONS = 100;

  /** The rates of another optimizer have another scale, so its failures say nothing. */
  FailedSettings failuresOf(Run run) {
    String optimizer = optimizerOf(run).orElse("");
    return new FailedSettings(
        Stream.iterate(parentOf(run), Optional::isPresent, it -> it.flatMap(this::parentOf))
            .limit(MAX_GENERATIONS)
            .flatMap(Optional::stream)
            .filter(ancestor -> optimizerOf(ancestor).filter(optimizer::equals).isPresent())
            .flatMap(Ancestors::failures)
            .toList());
  }

  private Optional<Run> parentOf(Run run) {
    return Optional.ofNullable(run.submission().parent()).flatMap(it -> registry.find(it.runId()));
  }

  private static Optional<String> optimizerOf(Run run) {
    return run.spec()
        .asTraining()
        .map(training ->
            training.hyperparameters().get(HyperparameterCatalog.OPTIMIZER, training.model()));
  }

  /** A run that was only too short has not failed. */
  private static Stream<Failure> failures(Run run) {
    Hyperparameters submitted = run.training().hyperparameters();
    Hyperparameters last =
        run.steering().plan().stream()
            .filter(steering -> steering.key() == SteerKey.LEARNING_RATE && steering.applied())
            .map(Steering::value)
            .map(submitted::withLearningRate)
            .reduce(submitted, (earlier, later) -> later);
    if (run.error() != null && run.error().code().equals(EndReasons.DIVERGED)) {
      return Stream.of(new Failure(last, FindingCode.LEARNING_RATE_TOO_HIGH.name(), Remedy.none()));
    }
    return Stream.ofNullable(run.result())
        .flatMap(result -> result.findings().stream())
        .filter(Finding::concernsLearning)
        .filter(finding -> !finding.remedy().action().equals(Remedy.CONTINUE))
        .map(finding -> new Failure(last, finding.code(), finding.remedy()));
  }
}
