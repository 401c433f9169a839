package io.trainyard.node.master.assessment;

import io.trainyard.contract.dataset.StoredVersion;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Split;
import io.trainyard.engine.assessment.Improvements;
import io.trainyard.engine.assessment.PairedComparison;
import io.trainyard.engine.assessment.StoredPredictions;
import io.trainyard.engine.extension.detection.score.DetectorComparison;
import io.trainyard.node.cache.StoredFiles;
import io.trainyard.node.dataset.stored.VersionChain;
import io.trainyard.node.lookup.ModelResolver;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares a model with one of an earlier version of its dataset. Blocking; thread-safe. */
public record ImprovementFinder(
    StoredFiles answers, Function<String, Optional<VersionChain>> datasets) {
  /** The limit applies to each version of the dataset. */
  private static final int MAX_OTHER_RUNS = 5;

  Improvement find(RunRegistry registry, String model, @Nullable String since) throws IOException {
    ModelResolver models = ModelResolver.ofAllRuns(registry);
    Run run = models.runWithModel(model);
    return withRelevance(
        find(registry, run, since == null ? null : models.runWithModel(since)), run);
  }

  /** The verdict of a model on changed data already warns that a small gain may be noise. */
  static Improvement withRelevance(Improvement it, Run later) {
    RunResult result = later.result();
    Estimate verdict = result == null ? null : result.estimate();
    boolean sameData =
        !it.caveats().contains(Improvement.NO_EARLIER_MODEL)
            && !it.caveats().contains(Improvement.OTHER_DATASET);
    boolean repeats =
        verdict != null
            && verdict.changed() != null
            && it.outcome().equals(Improvement.WITHIN_NOISE);
    return it.with(new Improvement.Relevance(sameData, !repeats));
  }

  private Improvement find(RunRegistry registry, Run run, @Nullable Run since) throws IOException {
    List<VersionChain> chain =
        Optional.ofNullable(run.datasetId())
            .flatMap(datasets)
            .map(own -> own.newestFirst().toList())
            .orElse(List.of());
    List<String> earlier =
        chain.stream()
            .limit(Math.max(0, chain.size() - 1))
            .map(later -> step(later).info().parent())
            .toList();
    Run other = since == null ? earlierRun(registry, run, earlier).orElse(null) : since;
    if (other == null) {
      return Improvements.unknown("", 0, Improvement.NO_EARLIER_MODEL);
    }
    int steps = earlier.indexOf(datasetOf(other)) + 1;
    if (chain.isEmpty() || (steps == 0 && !datasetOf(other).equals(datasetOf(run)))) {
      return Improvements.unknown(other.id(), 0, Improvement.OTHER_DATASET);
    }
    return compare(registry, other, run, chain.subList(0, steps + 1));
  }

  /** The run that this one comes from, or else the newest of the nearest version that has one. */
  public static Optional<Run> earlierRun(RunRegistry registry, Run run, List<String> versions) {
    Stream<Run> ancestors =
        Stream.iterate(
                Optional.of(run),
                Optional::isPresent,
                child ->
                    child
                        .map(candidate -> candidate.submission().parent())
                        .map(Lineage::runId)
                        .flatMap(registry::find))
            // Imported runs can name each other.
            .limit(registry.runs().size())
            .map(Optional::orElseThrow);
    Stream<Run> others =
        versions.stream()
            .flatMap(
                id -> registry.newestFirst().filter(candidate -> id.equals(candidate.datasetId())));
    return Stream.concat(ancestors, others)
        .filter(candidate -> candidate.hasModel() && versions.contains(datasetOf(candidate)))
        .findFirst();
  }

  /** The chain goes from the version of the later run to that of the earlier one. */
  private Improvement compare(
      RunRegistry registry, Run earlier, Run later, List<VersionChain> chain) throws IOException {
    Optional<StoredPredictions> before = answersOf(earlier);
    Optional<StoredPredictions> after = answersOf(later);
    // A detector of 0.6.0 has answers for an F1 instead of its boxes.
    if (before.isEmpty() || after.isEmpty() || before.get().metric() != after.get().metric()) {
      return Improvements.unknown(earlier.id(), 0, Improvement.NO_ANSWERS);
    }
    VersionChain now = chain.get(0);
    VersionChain old = chain.getLast();
    List<String> caveats = caveats(earlier, later, chain, classes(chain));
    if (after.get().metric() == ScoreMetric.MAP50) {
      IntUnaryOperator positions = position -> old.positionIn(now, position);
      return new DetectorComparison(
              before.get(), after.get(), positions, classes(chain), now.manifest().classes())
          .improvement(earlier.id(), caveats);
    }
    int firstAdded = old.items().nextId();
    int firstTested = now.items().position(Split.TEST, 0);
    PairedComparison.History history =
        new PairedComparison.History(
            otherAnswers(registry, earlier, chain),
            position -> now.items().idAt(position) >= firstAdded,
            position -> position >= firstTested && now.manifest().testDrawn() == null);
    return new PairedComparison(translated(before.get(), chain), after.get(), history)
        .improvement(earlier.id(), caveats);
  }

  /** Reads the predictions of other earlier models, which may have suggested a change. */
  private List<StoredPredictions> otherAnswers(
      RunRegistry registry, Run compared, List<VersionChain> chain) throws IOException {
    List<StoredPredictions> others = new ArrayList<>();
    for (int steps = 1; steps < chain.size(); steps++) {
      String version = step(chain.get(steps - 1)).info().parent();
      List<VersionChain> since = chain.subList(0, steps + 1);
      List<Run> runs =
          registry
              .newestFirst()
              .filter(run -> version.equals(run.datasetId()) && !run.id().equals(compared.id()))
              .filter(run -> run.answersId().isPresent())
              .limit(MAX_OTHER_RUNS)
              .toList();
      for (Run run : runs) {
        answersOf(run).ifPresent(found -> others.add(translated(found, since)));
      }
    }
    return others;
  }

  /** Translates predictions from the last version of the chain to its first. */
  private static StoredPredictions translated(StoredPredictions answers, List<VersionChain> chain) {
    VersionChain old = chain.getLast();
    return answers.remapped(position -> old.positionIn(chain.get(0), position), classes(chain));
  }

  private static IntUnaryOperator classes(List<VersionChain> chain) {
    IntUnaryOperator classes = IntUnaryOperator.identity();
    for (VersionChain version : chain.subList(0, chain.size() - 1)) {
      IntUnaryOperator onwards = classes;
      List<Integer> map = step(version).classMap();
      classes =
          index ->
              index >= map.size() || map.get(index) < 0 ? -1 : onwards.applyAsInt(map.get(index));
    }
    return classes;
  }

  private static List<String> caveats(
      Run earlier, Run later, List<VersionChain> chain, IntUnaryOperator classes) {
    VersionChain now = chain.get(0);
    VersionChain old = chain.getLast();
    int[] kept =
        IntStream.range(0, old.manifest().classes())
            .map(classes)
            .filter(index -> index >= 0)
            .toArray();
    long different = Arrays.stream(kept).distinct().count();
    List<String> caveats = new ArrayList<>();
    if (different < kept.length) {
      caveats.add(Improvement.CLASSES_MERGED);
    }
    if (now.manifest().classes() > Math.max(1, different)) {
      caveats.add(Improvement.CLASSES_ADDED);
    }
    if (!trainedAlike(earlier, later)) {
      caveats.add(Improvement.OTHER_SETTINGS);
    }
    if (old.manifest().groups() != null
        && chain.subList(0, chain.size() - 1).stream()
            .map(ImprovementFinder::step)
            .anyMatch(step -> step.info().changes().added() > 0 && step.groupsKnown() == null)) {
      caveats.add(Improvement.GROUPS_UNKNOWN);
    }
    return caveats;
  }

  /** The same time can give far more epochs, for example if the pictures are encoded already. */
  private static boolean trainedAlike(Run earlier, Run later) {
    Hyperparameters settings = earlier.training().hyperparameters();
    IntSummaryStatistics epochs =
        Stream.of(earlier, later)
            .flatMap(run -> Stream.ofNullable(run.result()))
            .mapToInt(RunResult::epochs)
            .summaryStatistics();
    return earlier.training().model() == later.training().model()
        && settings.equals(later.training().hyperparameters())
        && (TimeText.secondsOf(settings) == 0 || 2L * epochs.getMax() <= 3L * epochs.getMin());
  }

  Optional<StoredPredictions> answersOf(Run run) throws IOException {
    Optional<String> id = run.answersId();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    return id.isPresent() && answers.copyTo(id.get(), bytes)
        ? Optional.of(StoredPredictions.read(bytes.toByteArray()))
        : Optional.empty();
  }

  private static StoredVersion step(VersionChain later) {
    return Objects.requireNonNull(later.manifest().version());
  }

  private static String datasetOf(Run run) {
    return Objects.requireNonNullElse(run.datasetId(), "");
  }
}
