package io.trainyard.node.master;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.ModelFeature;
import io.trainyard.contract.journal.JournalEvent.Annotated;
import io.trainyard.contract.journal.JournalEvent.ModelLabelled;
import io.trainyard.contract.journal.JournalEvent.ModelRemoved;
import io.trainyard.contract.journal.JournalEvent.ModelUnlabelled;
import io.trainyard.contract.journal.JournalEvent.RunEvent;
import io.trainyard.contract.model.ModelLabel;
import io.trainyard.contract.model.ModelList;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.model.Threshold;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Score;
import io.trainyard.node.cache.StoredFiles;
import io.trainyard.node.lookup.ModelResolver;
import io.trainyard.node.lookup.RunErrors;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.service.Models;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists, labels, copies and removes trained models. Blocking; safe for use by any thread. */
public record ModelService(
    Journal journal,
    StoredFiles files,
    Consumer<String> deleteFile,
    OnnxWriter onnx,
    ThresholdEstimates estimates)
    implements Models {

  private static final Logger LOG = LoggerFactory.getLogger(ModelService.class);

  /** Measures a model at a threshold; null if no item was held out. */
  public interface ThresholdEstimates {
    @Nullable Estimate at(Run run, double threshold) throws IOException;
  }

  public interface OnnxWriter {
    void write(String modelId, @Nullable Double threshold, OutputStream out) throws IOException;

    /** See {@link Models#writeWithEncoder}. */
    boolean writeWithEncoder(String modelId, OutputStream out) throws IOException;

    /** See {@link Models#writeWithoutItems}. */
    boolean writeWithoutItems(String modelId, OutputStream out) throws IOException;
  }

  @Override
  public ModelList list(int limit, int offset) {
    RunRegistry registry = journal.registry();
    List<Run> all =
        registry.runs().values().stream()
            .filter(Run::hasModel)
            .sorted(Comparator.comparing(Run::since).reversed())
            .toList();
    return new ModelList(
        all.stream().skip(offset).limit(limit).map(run -> view(run, registry)).toList(),
        all.size());
  }

  @Override
  public ModelView find(String model) {
    RunRegistry registry = journal.registry();
    return view(ModelResolver.ofAllRuns(registry).runWithModel(model), registry);
  }

  @Override
  public void copyTo(String model, OutputStream out) throws IOException {
    String id = modelIdOf(model);
    if (!files.copyTo(id, out)) {
      throw fileMissing(id);
    }
  }

  @Override
  public boolean writeWithEncoder(String model, OutputStream out) throws IOException {
    ModelView view = find(model);
    return view.model() == ModelType.MLP && onnx.writeWithEncoder(view.id(), out);
  }

  @Override
  public boolean writeWithoutItems(String model, OutputStream out) throws IOException {
    return onnx.writeWithoutItems(modelIdOf(model), out);
  }

  @Override
  public void writeOnnx(String model, OutputStream out) throws IOException {
    ModelView view = find(model);
    onnx.write(view.id(), view.threshold(), out);
  }

  @Override
  public void remove(String model) {
    Run meant = ModelResolver.ofAllRuns(journal.registry()).runWithModel(model);
    String id = ModelResolver.modelId(meant);
    // Others may have trained the same model, and keep it.
    List<Run> runs =
        runsWithModels()
            .filter(run -> run.hasModel(id) && run.person().equals(meant.person()))
            .toList();
    runs.forEach(this::requireUnlabelled);
    runs.forEach(this::removeModelOf);
  }

  @Override
  public ModelView label(String model, String label) {
    ModelLabel.check(label);
    Run run = ModelResolver.ofAllRuns(journal.registry()).runWithModel(model);
    return appendAndView(run, new ModelLabelled(run.id(), label));
  }

  @Override
  public ModelView unlabel(String model, String label) {
    RunRegistry registry = journal.registry();
    Run run = ModelResolver.ofAllRuns(registry).runWithModel(model);
    return registry.labelsOf(run.id()).contains(label)
        ? appendAndView(run, new ModelUnlabelled(run.id(), label))
        : view(run, registry);
  }

  @Override
  public synchronized ModelView setThreshold(String model, Threshold threshold) {
    Run run = ModelResolver.ofAllRuns(journal.registry()).runWithModel(model);
    ModelFeature.STORED_THRESHOLD.require(run.training().label());
    if (resultOf(run).confusion().size() != 2) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST, "threshold", "Only a model of two classes has a threshold.");
    }
    return appendAndView(run, measured(run, threshold.threshold()));
  }

  /** Gives the thresholds that were imported, or stored before 0.5.0, their estimates. */
  public synchronized void measureThresholds() {
    for (Run run : runsWithModels().toList()) {
      Double threshold = run.annotations().threshold();
      if (threshold != null && run.annotations().estimate() == null) {
        Annotated event = measured(run, threshold);
        // The run may have changed meanwhile.
        if (event.estimate() != null
            && journal.registry().find(run.id()).equals(Optional.of(run))) {
          new RunRequestAppender(journal).append(event);
        }
      }
    }
  }

  /** A threshold acts without its estimate, too, which {@link #measureThresholds} adds later. */
  private Annotated measured(Run run, double threshold) {
    Annotated event = Annotated.ofThreshold(run.id(), threshold);
    try {
      return threshold == Threshold.EVEN ? event : event.withEstimate(estimates.at(run, threshold));
    } catch (IOException | TrainyardException e) {
      LOG.atWarn().setCause(e).addKeyValue("run", run.id()).log("a threshold has no estimate yet");
      return event;
    }
  }

  private ModelView appendAndView(Run run, RunEvent event) {
    RunRegistry registry = new RunRequestAppender(journal).append(event);
    return registry
        .find(run.id())
        .map(now -> view(now, registry))
        .orElseThrow(() -> RunErrors.notFound(run.id()));
  }

  /**
   * Removes a run's model. The event comes first, because the garbage collector deletes files
   * without a reference, while a reference without a file would be an error. Identical runs share
   * one file, which is deleted with the last of them.
   */
  void removeModelOf(Run run) {
    String id = resultOf(run).modelId();
    requireUnlabelled(run);
    if (runsWithModels()
        .noneMatch(other -> other.hasModel(id) && !other.person().equals(run.person()))) {
      requireUnused(id);
    }
    new RunRequestAppender(journal).append(new ModelRemoved(run.id(), id));
    if (runsWithModels().noneMatch(other -> other.hasModel(id))) {
      deleteFile.accept(id);
    }
  }

  /** A run needs the model it continues from until it ends, because any attempt may start there. */
  private void requireUnused(String modelId) {
    for (Run run : journal.registry().runs().values()) {
      Checkpoint from = run.submission().startFrom();
      if (!run.hasEnded() && from != null && from.blobId().equals(modelId)) {
        throw RunErrors.of(
            ErrorCode.IN_USE, CodedReason.of(ReasonCode.MODEL_CONTINUED, run.id()), run.id());
      }
    }
  }

  private void requireUnlabelled(Run run) {
    List<String> labels = journal.registry().labelsOf(run.id());
    if (!labels.isEmpty()) {
      throw RunErrors.of(
          ErrorCode.IN_USE,
          CodedReason.of(ReasonCode.MODEL_LABELLED, String.join(", ", labels)),
          run.id());
    }
  }

  private Stream<Run> runsWithModels() {
    return journal.registry().runs().values().stream().filter(Run::hasModel);
  }

  private String modelIdOf(String model) {
    return ModelResolver.modelId(ModelResolver.ofAllRuns(journal.registry()).runWithModel(model));
  }

  static TrainyardException fileMissing(String id) {
    return new TrainyardException(
        ErrorCode.MODEL_NOT_FOUND, "The file of model " + id + " is missing.");
  }

  private static RunResult resultOf(Run run) {
    return ((RunPhase.Succeeded) run.phase()).result();
  }

  private static ModelView view(Run run, RunRegistry registry) {
    RunResult result = resultOf(run);
    return new ModelView(
        result.modelId(),
        run.id(),
        run.annotations().name(),
        run.training().model(),
        run.datasetId() == null ? "" : run.datasetId(),
        run.training().dataset(),
        ofModel(run.training().hyperparameters(), result),
        result.epochs(),
        result.testAccuracy(),
        result.parameters(),
        result.modelBytes(),
        run.since(),
        registry.labelsOf(run.id()),
        Score.errorOf(result.testScore()),
        run.annotations().threshold(),
        run.annotations().applyTo(result).estimate(),
        run.spec().submittedBy());
  }

  /** Leaves out what was requested for the run, but is not in its model. */
  private static Hyperparameters ofModel(Hyperparameters asked, RunResult result) {
    if (result.keptFrozenEncoder()) {
      return asked.without(HyperparameterCatalog.FINE_TUNE);
    }
    return result.lacksTrees() ? asked.without(HyperparameterCatalog.TREES) : asked;
  }
}
