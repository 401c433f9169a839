package io.trainyard.node.master;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.Lineage.Kind;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.Secrets;
import io.trainyard.node.choice.GivenKeys;
import io.trainyard.node.choice.GivenSettings;
import io.trainyard.node.choice.NetworkPreviewer;
import io.trainyard.node.choice.RunSettings;
import io.trainyard.node.choice.TrainingData;
import io.trainyard.node.lookup.RunErrors;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.messaging.JournalException;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.search.RunIds;
import io.trainyard.node.service.Datasets;
import io.trainyard.node.time.MonotonicTimer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns a request into a queued run. It fills in defaults, validates the settings, appends a
 * Submitted event to the journal, and waits until that event has been applied. A repeated request
 * with the same idempotency key returns the first run. Blocking and thread-safe.
 */
public final class SubmissionService {
  /**
   * After this time, the caller is told that the outcome is unknown. Clients wait for 10 s, so this
   * leaves a margin for busy machines.
   */
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(8);

  private final Journal journal;
  private final DatasetFinder datasets;
  private final RunSettings settings;
  private final DerivedRuns derivedRuns;
  private final RunNaming naming;
  private final @Nullable String person;
  private final MonotonicTimer timer;

  public SubmissionService(
      Journal journal, Datasets datasets, RunSettings settings, MonotonicTimer timer) {
    this.settings = settings;
    this.journal = journal;
    this.datasets = new DatasetFinder(datasets);
    this.timer = timer;
    this.derivedRuns = new DerivedRuns(datasets, settings);
    this.naming = new RunNaming();
    this.person = null;
  }

  private SubmissionService(SubmissionService shared, @Nullable String person) {
    this.settings = shared.settings;
    this.journal = shared.journal;
    this.datasets = shared.datasets;
    this.timer = shared.timer;
    this.derivedRuns = shared.derivedRuns;
    this.naming = shared.naming;
    this.person = person;
  }

  public SubmissionService as(@Nullable String submitter) {
    return new SubmissionService(this, submitter);
  }

  DatasetDefaultsView defaults(String dataset) {
    return settings.defaults(
        dataset.equals(TaskRequest.DEFAULT_DATASET)
            ? datasets.requireOrExpect(dataset)
            : datasets.requireOrPlan(dataset));
  }

  /** Submits a new training. If the model type is null, one is chosen for the dataset. */
  public SubmitAnswer submit(
      @Nullable ModelType model, TaskRequest request, @Nullable String idempotencyKey) {
    Run run =
        submitOnce(idempotencyKey, content(model, request), () -> fitToDataset(model, request));
    return new SubmitAnswer(
        run.id(),
        "accepted",
        run.state(),
        Route.RUN.with(run.id()),
        Route.LOG_STREAM.path() + "?run=" + run.id());
  }

  /** Submits the run of a script. */
  public Run submit(ScriptRequest request, @Nullable String idempotencyKey) {
    List<String> tags = Objects.requireNonNullElse(request.tags(), List.of());
    var spec = new ScriptRunSpec(request.script(), request.name(), tags, person);
    // Exports contain this hash. Unmasked, it would let anyone test guesses of a password.
    return submitOnce(idempotencyKey, request.masked(), () -> NewRun.of(spec, null, null));
  }

  /** Validates the settings as {@link #submit} does, without submitting a run. */
  void check(@Nullable ModelType model, TaskRequest request) {
    var _ = fitToDataset(model, request);
  }

  /** Returns the network that {@link #submit} would queue, or why it would refuse the settings. */
  NetworkPreview preview(@Nullable ModelType model, TaskRequest request) {
    String dataset = request.datasetOrDefault();
    DatasetFinder.Found known = datasets.find(dataset, /* needed= */ true);
    TrainingData data = known.expected().orElseGet(() -> datasets.require(dataset));
    TrainingSpec spec;
    try {
      spec = complete(model, request, known);
    } catch (TrainyardException refusal) {
      return NetworkPreview.refused(model, null, refusal.problem());
    }
    GivenSettings given = GivenSettings.of(request);
    return new NetworkPreviewer(data, settings.cluster())
        .of(known.stored().isEmpty() ? spec : settings.withSharedEpochs(spec, given, data));
  }

  /**
   * Returns the value whose hash identifies a request. It contains nothing that is derived from the
   * dataset, so that a repeated request has the same hash.
   */
  private static Object content(@Nullable ModelType model, TaskRequest request) {
    if (model == null) {
      return List.of(ModelType.AUTO, request);
    }
    TrainingSpec spec = unmarked(request.toSpec(model));
    Integer priority = request.priority();
    return priority == null || priority == 0 ? spec : List.of(spec, priority);
  }

  /** Removes the mark of {@link LayerSettings}, which the stored hashes of requests lack. */
  private static TrainingSpec unmarked(TrainingSpec spec) {
    Hyperparameters all = spec.hyperparameters();
    Map<String, Object> rest = LayerSettings.unmarked(all.additional());
    var settings =
        new Hyperparameters(all.epochs(), all.batchSize(), all.learningRate(), all.seed(), rest);
    return TrainingSpec.of(
        spec.model(), spec.dataset(), settings, spec.name(), spec.tags(), spec.workers());
  }

  Run retry(String parentId, @Nullable List<String> command, @Nullable String idempotencyKey) {
    Lineage parent = new Lineage(parentId, Kind.RETRY);
    Run script =
        journal.registry().find(parentId).filter(run -> run.job().isPresent()).orElse(null);
    if (script != null) {
      // Exports contain the hash of the request, so it must not depend on a secret.
      Object body = command == null ? "" : Secrets.masked(command);
      return submitOnce(
          idempotencyKey,
          List.of(parent, body),
          () -> DerivedRuns.requeue(script, person, command));
    } else if (command != null) {
      throw RunErrors.of(
          ErrorCode.ILLEGAL_TRANSITION, "Only a queued script takes another command.", parentId);
    }
    return derive(parent, "", idempotencyKey, run -> derivedRuns.retry(run, journal.registry()));
  }

  Run continueRun(String parentId, ContinueRequest request, @Nullable String idempotencyKey) {
    Lineage parent = new Lineage(parentId, Kind.CONTINUE);
    return derive(parent, request, idempotencyKey, run -> derivedRuns.continueRun(run, request));
  }

  Run cloneRun(String parentId, CloneRequest changes, @Nullable String idempotencyKey) {
    Lineage parent = new Lineage(parentId, Kind.CLONE);
    return derive(parent, changes, idempotencyKey, run -> derivedRuns.cloneRun(run, changes));
  }

  NetworkPreview previewClone(String parentId, CloneRequest changes) {
    TrainingSpec spec = derivedRuns.cloneRun(requireRun(parentId), changes).spec().training();
    return new NetworkPreviewer(datasets.requireOrExpect(spec.dataset()), settings.cluster())
        .of(spec);
  }

  /**
   * Submits a run that is based on another one. A repeated request does not read the parent again,
   * because that may have changed or been removed.
   */
  private Run derive(
      Lineage parent, Object body, @Nullable String key, Function<Run, NewRun> newRun) {
    return submitOnce(
        key,
        List.of(parent, body),
        () -> {
          NewRun derived = newRun.apply(requireRun(parent.runId()));
          TrainingSpec spec = derived.spec().training();
          DatasetFinder.Found known = datasets.find(spec.dataset(), /* needed= */ false);
          datasets.check(spec, known);
          return derived.on(known);
        });
  }

  private Run requireRun(String runId) {
    return journal.registry().find(runId).orElseThrow(() -> RunErrors.notFound(runId));
  }

  private Run submitOnce(@Nullable String idempotencyKey, Object content, Supplier<NewRun> newRun) {
    long since = timer.nanoTime();
    String hash = RunIds.hash(Json.bytes(content));
    String runId = idempotencyKey == null ? RunIds.random() : RunIds.ofKey(idempotencyKey);
    RunRegistry registry = journal.registry();
    if (registry.removed().contains(runId)) {
      throw removed();
    }
    Run run = registry.find(runId).orElseGet(() -> append(runId, hash, newRun.get(), since));
    if (!run.submission().requestHash().equals(hash)) {
      throw RunErrors.of(
          ErrorCode.IDEMPOTENCY_CONFLICT,
          "This idempotency key already made run " + runId + " with other settings.",
          runId);
    }
    return run;
  }

  private Run append(String runId, String hash, NewRun newRun, long since) {
    RunSpec spec = newRun.spec().by(person);
    if (spec.name() != null) {
      return append(event(runId, hash, newRun, spec), since);
    }
    String name = naming.reserve(newRun.datasetName(), spec, journal.registry());
    try {
      return append(event(runId, hash, newRun, spec.withName(name)), since);
    } finally {
      naming.release(name);
    }
  }

  private static Submitted event(String runId, String hash, NewRun run, RunSpec spec) {
    return new Submitted(
        runId, spec, hash, run.parent(), run.startFrom(), run.priority(), null, run.given());
  }

  /**
   * Appends the event and waits until it is applied. The time limit began at {@code since}, before
   * the dataset was looked up.
   */
  private Run append(Submitted event, long since) {
    String runId = event.runId();
    long left = Math.max(0, ANSWER_TIMEOUT.toNanos() - (timer.nanoTime() - since));
    try {
      return journal
          .append(event)
          .orTimeout(left, TimeUnit.NANOSECONDS)
          .join()
          .registry()
          .find(runId)
          .orElseThrow(SubmissionService::removed);
    } catch (CompletionException e) {
      if (e.getCause() instanceof JournalException || e.getCause() instanceof TimeoutException) {
        throw RunErrors.outcomeUnknown(runId, e);
      }
      throw e;
    }
  }

  private static TrainyardException removed() {
    return new TrainyardException(
        ErrorCode.IDEMPOTENCY_CONFLICT, "The run of this key was removed.");
  }

  /** Fills in the defaults for the dataset, and refuses settings that it does not allow. */
  private NewRun fitToDataset(@Nullable ModelType model, TaskRequest request) {
    boolean needsDefaults =
        model == null
            || request.epochs() == null
            || request.batchSize() == null
            || request.additional().containsKey(HyperparameterCatalog.TIME.key())
            || request.additional().containsKey(HyperparameterCatalog.LAYERS.key())
            || request.additional().containsKey(HyperparameterCatalog.FINE_TUNE.key())
            || request.additional().containsKey(HyperparameterCatalog.RECIPE.key())
            || request.additional().containsKey(HyperparameterCatalog.ENCODER.key());
    DatasetFinder.Found known = datasets.find(request.datasetOrDefault(), needsDefaults);
    TrainingSpec spec = complete(model, request, known);
    datasets.check(spec, known);
    TrainingSpec timed =
        known
            .stored()
            .map(data -> settings.fitToFreeComputers(spec, GivenSettings.of(request), data))
            .orElse(spec);
    List<String> given = GivenKeys.of(model != null, request);
    return new NewRun(
            timed, spec.dataset(), null, null, request.priority(), given, SettingNote.in(timed))
        .on(known);
  }

  private TrainingSpec complete(
      @Nullable ModelType model, TaskRequest request, DatasetFinder.Found known) {
    // A time budget needs the size of MNIST, also before that is stored.
    boolean timed = request.additional().containsKey(HyperparameterCatalog.TIME.key());
    return settings.complete(
        model,
        request,
        GivenSettings.of(request),
        (timed ? known.expected() : known.stored()).orElse(null));
  }
}
