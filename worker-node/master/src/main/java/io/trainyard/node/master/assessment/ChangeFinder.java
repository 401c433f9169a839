package io.trainyard.node.master.assessment;

import io.trainyard.contract.dataset.StoredVersion;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.RunChanges;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.SettingChange;
import io.trainyard.engine.assessment.Improvements;
import io.trainyard.node.dataset.stored.VersionChain;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.RunViews;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares a run with the one that it comes from. Blocking; thread-safe. */
record ChangeFinder(ImprovementFinder improvements) {

  RunChanges find(RunRegistry registry, Run run) throws IOException {
    RunView view = view(run);
    List<RunChanges.Advice> advice =
        findings(run)
            .map(found ->
                new RunChanges.Advice(found.code(), SettingChange.of(found.remedy(), view)))
            .filter(offered -> !offered.settings().isEmpty())
            .toList();
    Run earlier = earlierRun(registry, run).orElse(null);
    return new RunChanges(
        run.id(), earlier == null ? null : effect(registry, earlier, run), advice);
  }

  private static Optional<Run> earlierRun(RunRegistry registry, Run run) {
    Lineage parent = run.submission().parent();
    if (parent != null) {
      return registry.find(parent.runId()).filter(any -> parent.kind() != Lineage.Kind.RETRY);
    }
    return run.submission().trial() != null || run.datasetId() == null
        ? Optional.empty()
        : registry.newestFirst().filter(other -> hasAdvised(other, run)).findFirst();
  }

  /** The advice to train a new run is a plain submission, so only its settings tell of it. */
  private static boolean hasAdvised(Run adviser, Run run) {
    return Objects.equals(adviser.datasetId(), run.datasetId())
        && adviser.since().isBefore(run.submission().submittedAt())
        && findings(adviser)
            .map(Finding::remedy)
            .filter(remedy -> Set.of(Remedy.TRAIN, Remedy.FINE_TUNE).contains(remedy.action()))
            .anyMatch(remedy ->
                SettingChange.of(remedy, view(run)).isEmpty()
                    && SettingChange.between(
                            view(adviser), view(run), shown -> shown.training().dataset())
                        .containsAll(SettingChange.of(remedy, view(adviser))));
  }

  private RunChanges.Effect effect(RunRegistry registry, Run earlier, Run later)
      throws IOException {
    List<SettingChange> settings =
        SettingChange.between(view(earlier), view(later), this::versionName);
    if (later.result() == null) {
      return new RunChanges.Effect(earlier.id(), settings, null, null, null);
    }
    if (earlier.hasModel() && later.hasModel()) {
      Improvement tested = improvements.find(registry, later.id(), earlier.id());
      return new RunChanges.Effect(earlier.id(), settings, tested, null, null);
    }
    Improvement unknown =
        ImprovementFinder.withRelevance(
            Improvements.unknown(earlier.id(), 0, Improvement.NO_MODEL), later);
    Score before = validationScore(earlier);
    Score after = validationScore(later);
    return before == null
            || after == null
            || !Objects.equals(earlier.datasetId(), later.datasetId())
        ? new RunChanges.Effect(earlier.id(), settings, unknown, null, null)
        : new RunChanges.Effect(earlier.id(), settings, unknown, before.as(after.metric()), after);
  }

  /** Returns a text such as {@code photos@2}, or the start of the id if no name is known. */
  private String versionName(RunView run) {
    String id = Objects.requireNonNull(run.datasetId());
    VersionChain stored = improvements.datasets().apply(id).orElse(null);
    if (stored == null || id.startsWith(run.training().dataset())) {
      return id.substring(0, Math.min(8, id.length()));
    }
    StoredVersion version = stored.manifest().version();
    return run.training().dataset().split("@", 2)[0]
        + "@"
        + (version == null ? 1 : version.info().number());
  }

  private static @Nullable Score validationScore(Run run) {
    RunResult result = run.result();
    return result == null
        ? run.checkpoints().newest().map(Checkpoint::validationScore).orElse(null)
        : result.validationScore();
  }

  private static Stream<Finding> findings(Run run) {
    return Stream.ofNullable(run.result()).flatMap(result -> result.findings().stream());
  }

  private static RunView view(Run run) {
    return RunViews.of(run, null, null);
  }
}
