package io.trainyard.node.master.assessment;

import static java.util.stream.Collectors.joining;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ItemFilter;
import io.trainyard.contract.dataset.ItemList;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.Threshold;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.RunChanges;
import io.trainyard.contract.score.SimilarPictures;
import io.trainyard.engine.assessment.ThresholdedAssessment;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.node.cache.StoredFiles;
import io.trainyard.node.dataset.ItemIndex;
import io.trainyard.node.dataset.stored.DatasetFlaws;
import io.trainyard.node.dataset.stored.NoteCodes;
import io.trainyard.node.dataset.stored.VersionChain;
import io.trainyard.node.lookup.ModelResolver;
import io.trainyard.node.lookup.NotFound;
import io.trainyard.node.lookup.RunErrors;
import io.trainyard.node.lookup.RunResolver;
import io.trainyard.node.master.predict.ModelFileReference;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.service.Assessments;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads assessments from model files, and adds the items that they refer to. Thread-safe. */
public final class AssessmentService implements Assessments {
  /** A note's first value names the columns; its last is the --column value that drops them. */
  private static final Set<ImportNote> LEAKS =
      Set.of(ImportNote.LABEL_GIVEN_AWAY, ImportNote.LABEL_DETERMINED);

  private final Supplier<RunRegistry> registry;
  private final StoredFiles blobs;
  private final AssessedItemLoader.Items items;
  private final Function<String, List<String>> warnings;
  private final ImprovementFinder improvements;

  /** Users page through one assessment. Soft, because it can have many mistakes. */
  private volatile SoftReference<Stored> last = new SoftReference<>(null);

  private volatile SoftReference<ItemLister> lastLister = new SoftReference<>(null);

  private record Stored(RunResult result, String datasetId, Assessment assessment) {}

  /**
   * @param warnings gives the warnings of a dataset; throws DATASET_NOT_FOUND
   */
  public AssessmentService(
      Supplier<RunRegistry> registry,
      StoredFiles blobs,
      AssessedItemLoader.Items items,
      Function<String, List<String>> warnings,
      Function<String, Optional<VersionChain>> versions) {
    this.registry = registry;
    this.blobs = blobs;
    this.items = items;
    this.warnings = warnings;
    this.improvements = new ImprovementFinder(blobs, versions);
  }

  @Override
  public Improvement improvement(String model, @Nullable String since) throws IOException {
    return improvements.find(registry.get(), model, since);
  }

  @Override
  public RunChanges changes(String run) throws IOException {
    RunRegistry runs = registry.get();
    return new ChangeFinder(improvements)
        .find(
            runs, RunResolver.ofAllRuns(runs).find(run).orElseThrow(() -> RunErrors.notFound(run)));
  }

  @Override
  public Assessment assessment(String model, int limit, int offset) throws IOException {
    Run run = ModelResolver.ofAllRuns(registry.get()).runWithModel(model);
    Stored stored = stored(run);
    Double threshold = run.annotations().threshold();
    AssessedItemLoader loader = new AssessedItemLoader(items, stored.datasetId());
    if (threshold == null || stored.assessment().curve() == null) {
      return loader.page(stored.assessment(), limit, offset).withVerdict();
    }
    Assessment now = loader.page(at(run, threshold).assessment(), limit, offset).withVerdict();
    return loader
        .page(stored.assessment().withFindings(now.findings()), limit, offset)
        .withVerdict()
        .withThreshold(now);
  }

  public @Nullable Estimate estimateAt(Run run, double threshold) throws IOException {
    return at(run, threshold).assessment().estimate();
  }

  private ThresholdedAssessment at(Run run, double threshold) throws IOException {
    return new ThresholdedAssessment(
        stored(run).assessment(), improvements.answersOf(run), threshold);
  }

  /** Applies the threshold, unless the predictions were stored without their probabilities. */
  private HeldOutPredictions predictions(Run run, ItemIndex index) throws IOException {
    Double threshold = run.annotations().threshold();
    ThresholdedAssessment now = at(run, Objects.requireNonNullElse(threshold, Threshold.EVEN));
    return threshold == null || now.predictions().isEmpty()
        ? new HeldOutPredictions(now.stored(), now.heldOut(), index)
        : new HeldOutPredictions(now.assessment(), now.predictions(), index);
  }

  @Override
  public ItemList items(String dataset, ItemFilter filter, Page page) throws IOException {
    if (filter.model() == null) {
      return lister(dataset).page(filter, null, index -> HeldOutPredictions.NONE, page);
    }
    Run run = ModelResolver.ofAllRuns(registry.get()).runWithModel(filter.model());
    if (!dataset.equals(run.datasetId())) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST,
          "model",
          "The model has learned another dataset, or another version of this one.");
    }
    return lister(dataset).page(filter, run, index -> predictions(run, index), page);
  }

  private ItemLister lister(String dataset) {
    ItemLister lister = lastLister.get();
    if (lister == null || !lister.dataset().equals(dataset)) {
      VersionChain stored =
          improvements
              .datasets()
              .apply(dataset)
              .orElseThrow(() ->
                  new TrainyardException(
                      ErrorCode.DATASET_NOT_FOUND, "The dataset has been removed."));
      lister = new ItemLister(dataset, stored, items);
      lastLister = new SoftReference<>(lister);
    }
    return lister;
  }

  private Stored stored(Run run) throws IOException {
    RunResult result = Objects.requireNonNull(run.result());
    Stored stored = last.get();
    if (stored == null || !stored.result().equals(result)) {
      stored =
          blobs
              .withCopy(result.modelId(), file -> read(result, file))
              .orElseThrow(() -> ModelFileReference.missingFile(run));
      last = new SoftReference<>(stored);
    }
    return stored;
  }

  private Stored read(RunResult result, Path file) throws IOException {
    ModelProvenance provenance = ModelFile.readProvenance(file);
    Assessment stored =
        ModelFile.readAssessment(file, Assessment.class)
            .orElseGet(() -> Assessment.of(result, provenance.labels()));
    List<String> notes =
        NotFound.asEmpty(ErrorCode.DATASET_NOT_FOUND, () -> warnings.apply(provenance.datasetId()))
            .orElse(List.of());
    if (stored.estimate() != null && stored.estimate().caveat() == null) {
      // Versions up to 0.7.0 stored no caveat, and counted all test items.
      stored =
          stored.withCaveat(new DatasetFlaws(provenance.synthetic(), notes).leaks().caveat(false));
    }
    Optional<Finding> leak = leakFinding(notes);
    List<Finding> findings = Stream.concat(leak.stream(), result.findings().stream()).toList();
    return new Stored(result, provenance.datasetId(), stored.withFindings(findings));
  }

  /** Repeats the import's warnings about columns that give the label away. */
  private static Optional<Finding> leakFinding(List<String> datasetWarnings) {
    List<List<Object>> leaks =
        NoteCodes.find(LEAKS, datasetWarnings).stream().map(ImportNote.Found::values).toList();
    return leaks.isEmpty()
        ? Optional.empty()
        : Optional.of(
            FindingCode.LABEL_GIVEN_AWAY.with(
                new Remedy(Remedy.LEAVE_OUT, Map.of()),
                leaks.stream().map(values -> values.get(0).toString()).collect(joining(", ")),
                leaks.stream()
                    .map(values -> "--column " + values.getLast())
                    .collect(joining(" "))));
  }

  @Override
  public SimilarPictures withPictures(SimilarPictures positions) {
    return new SimilarPictures(
        positions.dataset(),
        new AssessedItemLoader(items, positions.dataset()).filled(positions.pictures()));
  }
}
