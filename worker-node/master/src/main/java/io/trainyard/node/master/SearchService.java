package io.trainyard.node.master;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.journal.JournalEvent.SearchControlled;
import io.trainyard.contract.journal.JournalEvent.SearchEvent;
import io.trainyard.contract.journal.JournalEvent.SearchRemoved;
import io.trainyard.contract.journal.JournalEvent.SearchSubmitted;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.search.ScriptSearch;
import io.trainyard.contract.search.SearchAction;
import io.trainyard.contract.search.SearchFinal;
import io.trainyard.contract.search.SearchList;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.TrialSettingsGenerator;
import io.trainyard.node.choice.GivenSettings;
import io.trainyard.node.choice.IdleSettings;
import io.trainyard.node.choice.RunSettings;
import io.trainyard.node.choice.SearchFinalChoice;
import io.trainyard.node.choice.TrainingData;
import io.trainyard.node.lookup.RunErrors;
import io.trainyard.node.lookup.SearchLookup;
import io.trainyard.node.messaging.Journal;
import io.trainyard.node.run.EventDecision;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.Search;
import io.trainyard.node.run.SearchTrial;
import io.trainyard.node.run.StateExplanation;
import io.trainyard.node.search.RunIds;
import io.trainyard.node.search.SearchViews;
import io.trainyard.node.service.Datasets;
import io.trainyard.node.service.Searches;
import java.time.Clock;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Accepts, shows and controls searches. {@code SearchScheduler} starts their trials. Blocking; safe
 * for use by any thread.
 */
public final class SearchService implements Searches {
  private final Journal journal;
  private final DatasetFinder datasets;
  private final RunSettings settings;
  private final BiFunction<Run, RunRegistry, StateExplanation> reasons;
  private final Consumer<String> runRemoval;
  private final BiFunction<ScriptRequest, @Nullable String, ScriptRequest> archives;
  private final Clock clock;
  private final RunNaming naming = new RunNaming();

  /**
   * @param reasons why a run is in its state, as users see it
   * @param runRemoval removes the run with an id
   * @param archives checks that a person has sent the archives of a script, and adds their sizes
   */
  public SearchService(
      Journal journal,
      Datasets datasets,
      RunSettings settings,
      BiFunction<Run, RunRegistry, StateExplanation> reasons,
      Consumer<String> runRemoval,
      BiFunction<ScriptRequest, @Nullable String, ScriptRequest> archives,
      Clock clock) {
    this.journal = journal;
    this.datasets = new DatasetFinder(datasets);
    this.settings = settings;
    this.reasons = reasons;
    this.runRemoval = runRemoval;
    this.archives = archives;
    this.clock = clock;
  }

  @Override
  public SearchView submit(
      SearchRequest request, @Nullable String idempotencyKey, @Nullable String submittedBy) {
    String id = idempotencyKey == null ? RunIds.random() : RunIds.ofKey(idempotencyKey);
    String hash = RunIds.hash(Json.bytes(request));
    RunRegistry registry = journal.registry();
    if (registry.searches().find(id).isEmpty()) {
      registry = submitNamed(id, request, hash, submittedBy);
    }
    Search search =
        registry
            .searches()
            .find(id)
            .orElseThrow(() ->
                new TrainyardException(
                    ErrorCode.IDEMPOTENCY_CONFLICT, "The search of this key was removed."));
    if (!search.submission().requestHash().equals(hash)) {
      throw new TrainyardException(
          ErrorCode.IDEMPOTENCY_CONFLICT,
          "This idempotency key already made search " + id + " with other settings.");
    }
    return SearchViews.full(search, registry, reasons, clock.instant());
  }

  private RunRegistry submitNamed(
      String id, SearchRequest request, String hash, @Nullable String person) {
    ScriptSearch script = request.script();
    if (script != null) {
      ScriptRunSpec common = runOf(script, person);
      String stem = common.script().title().replaceFirst("(?<=.)\\.py$", "");
      return submitNamed(new SearchSubmitted(id, request.toScriptSpec(common), hash, null), stem);
    }
    DatasetFinder.Found found = datasets.find(request.dataset(), /* needed= */ true);
    Optional<TrainingData> dataset = found.stored();
    SearchSpec spec = check(request, found, person);
    SearchFinal last =
        dataset
            .flatMap(known -> new SearchFinalChoice(settings, known).of(request, spec))
            .orElse(null);
    String stem = dataset.map(known -> known.view().name()).orElse(spec.run().training().dataset());
    return submitNamed(new SearchSubmitted(id, spec, hash, last), stem);
  }

  private RunRegistry submitNamed(SearchSubmitted event, String stem) {
    if (event.spec().run().name() != null) {
      return append(event).registry();
    }
    String name = naming.reserveForSearch(stem, journal.registry());
    try {
      return append(
              new SearchSubmitted(
                  event.searchId(),
                  event.spec().withName(name),
                  event.requestHash(),
                  event.searchFinal()))
          .registry();
    } finally {
      naming.release(name);
    }
  }

  private ScriptRunSpec runOf(ScriptSearch search, @Nullable String person) {
    ScriptRequest request = search.script();
    String from = search.from();
    ScriptSpec script =
        from == null
            ? request.script()
            : ownScript(from, person).edited(request.script().command());
    if (script.job() == null) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST,
          "script",
          "A search needs the folder of its script, which only a queued run has. Start it there"
              + " with `trainyard search --set NAME=VALUES --maximize METRIC -- COMMAND`.");
    }
    ScriptRequest sized = archives.apply(new ScriptRequest(script, null, null), person);
    List<String> tags = Objects.requireNonNullElse(request.tags(), List.of());
    return new ScriptRunSpec(sized.script(), request.name(), tags, person);
  }

  /** The trials get its secrets, so not even the host may use the run of another person. */
  private ScriptSpec ownScript(String runId, @Nullable String person) {
    Run run = journal.registry().find(runId).orElseThrow(() -> RunErrors.notFound(runId));
    return run.spec()
        .asScript()
        .filter(_ -> run.submission().origin() == null)
        .filter(_ -> Objects.equals(run.spec().submittedBy(), person))
        .map(own ->
            new ScriptSpec(own.command(), own.computer(), own.commit(), own.job(), run.project()))
        .orElseThrow(() ->
            TrainyardException.ofField(
                ErrorCode.INVALID_REQUEST,
                "from",
                "A search can begin only with a script that you have queued in this cluster."));
  }

  /** Checks each trial now, so that none fails later because of its settings. */
  private SearchSpec check(
      SearchRequest request, DatasetFinder.Found found, @Nullable String person) {
    Optional<TrainingData> dataset = found.stored();
    dataset.ifPresent(known -> requireValidation(known.view()));
    ModelType model = request.leavesModelOpen() ? null : request.modelType();
    TrainingSpec complete =
        settings.complete(model, request.common(), GivenSettings.of(request), dataset.orElse(null));
    TrainingSpec single = dataset.map(known -> known.noteIn(complete)).orElse(complete);
    String datasetId = dataset.map(known -> known.view().id()).orElse(null);
    SearchSpec spec = request.toSpec(single, datasetId);
    List<Map<String, Object>> trials = TrialSettingsGenerator.all(spec);
    if (trials.size() < spec.runs()) {
      throw TrainyardException.ofField(
              ErrorCode.INVALID_REQUEST,
              "runs",
              "The space has only " + trials.size() + " different trials, not " + spec.runs() + ".")
          .withReason(ReasonCode.SEARCH_TOO_SMALL, trials.size(), spec.runs());
    }
    Set<String> given = new HashSet<>(request.common().additional().keySet());
    Set<CodedReason> warnings = new LinkedHashSet<>();
    for (int i = 0; i < trials.size(); i++) {
      TrainingSpec trial = TrialSettingsGenerator.run(spec, i + 1, trials.get(i));
      found.check(trial);
      given.addAll(trials.get(i).keySet());
      found
          .expected()
          .ifPresent(data -> warnings.addAll(new IdleSettings(trial, given, data).warnings()));
    }
    return request.toSpec(
        SettingNote.replaceIn(single.by(person), List.copyOf(warnings)), datasetId);
  }

  private static void requireValidation(DatasetView dataset) {
    if (dataset.validationItems() == 0) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST,
          "dataset",
          CodedReason.of(ReasonCode.SEARCH_NEEDS_VALIDATION, dataset.name()));
    }
  }

  @Override
  public SearchList list() {
    RunRegistry registry = journal.registry();
    Instant now = clock.instant();
    return new SearchList(
        registry.searches().newestFirst().stream()
            .map(search -> SearchViews.summary(search, registry, reasons, now))
            .toList());
  }

  @Override
  public SearchView find(String search) {
    RunRegistry registry = journal.registry();
    return SearchViews.full(
        SearchLookup.find(registry, search), registry, reasons, clock.instant());
  }

  @Override
  public SearchView control(String reference, SearchAction action) {
    String id = SearchLookup.find(journal.registry(), reference).id();
    Journal.AppliedEvent applied = append(new SearchControlled(id, action));
    requireCounted(applied);
    RunRegistry registry = applied.registry();
    return SearchViews.full(SearchLookup.find(registry, id), registry, reasons, clock.instant());
  }

  /**
   * Removes the trials first, so that a call that is repeated after a failure completes the work,
   * including the history of runs that are already removed.
   */
  @Override
  public void remove(String reference) {
    RunRegistry registry = journal.registry();
    Search search = SearchLookup.find(registry, reference);
    if (search.end() != null) {
      search.trials().stream()
          .map(SearchTrial::runId)
          .filter(run -> registry.labelsOf(run).isEmpty())
          .forEach(runRemoval);
    }
    requireCounted(append(new SearchRemoved(search.id())));
  }

  private static void requireCounted(Journal.AppliedEvent applied) {
    if (applied.decision() instanceof EventDecision.Ignored ignored) {
      throw new TrainyardException(
          ErrorCode.ILLEGAL_TRANSITION, "This is not possible: " + ignored.why() + ".");
    }
  }

  private Journal.AppliedEvent append(SearchEvent event) {
    return journal.appendAndWait(
        event,
        e ->
            new TrainyardException(
                ErrorCode.OUTCOME_UNKNOWN,
                "The journal did not acknowledge in time, so the outcome is unknown: ask again with the same"
                    + " Idempotency-Key, or look for search "
                    + event.searchId()
                    + ".",
                e));
  }
}
