package io.trainyard.node.search;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.ResumeRequested;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.search.SearchConclusion;
import io.trainyard.contract.search.SearchFinal;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.Search;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The final of a search: the winner, and the default run unless the user has one. They are ordinary
 * runs, whose ids follow from that of the search, so every master submits and finds the same.
 */
record FinalRuns(RunRegistry registry, Search search) {
  private static final String WINNER = "winner";
  private static final String DEFAULT = "default";

  /** Returns the runs that were submitted and still exist. */
  List<Run> runs() {
    return Stream.of(WINNER, DEFAULT).flatMap(role -> registry.find(id(role)).stream()).toList();
  }

  /** The runs to submit or resume, once all trials have ended. */
  List<JournalEvent> starts() {
    List<JournalEvent> events = new ArrayList<>();
    runs().stream()
        .filter(run -> run.phase() instanceof RunPhase.Paused && run.isPausedBySearch())
        .forEach(run -> events.add(new ResumeRequested(run.id(), "its search goes on")));
    SearchFinal plan = search.submission().searchFinal();
    Run best = BestTrial.withModel(search, registry).map(BestTrial::run).orElse(null);
    if (plan == null || plan.additions() == null || best == null) {
      return events;
    }
    if (!registry.isIdTaken(id(DEFAULT)) && defaultRun(plan).isEmpty()) {
      events.add(submit(DEFAULT, plan.defaultRun(), best, null));
    }
    if (!registry.isIdTaken(id(WINNER)) && !plan.additions().isEmpty()) {
      TrainingSpec winner = plan.winner(RepeatCommand.withEpochsLearned(best));
      events.add(submit(WINNER, winner, best, new Lineage(best.id(), Lineage.Kind.CLONE)));
    }
    return events;
  }

  /** If the winner has no model, the best trial competes itself, on the test items. */
  Optional<SearchConclusion> conclusion(Run best) {
    Run winner = registry.find(id(WINNER)).filter(Run::hasModel).orElse(best);
    return Optional.ofNullable(search.submission().searchFinal())
        .flatMap(this::defaultRun)
        .flatMap(usual ->
            SearchViews.rank(usual, winner)
                .map(ranking ->
                    SearchConclusion.of(
                        ranking,
                        winner.id(),
                        usual.id(),
                        tested(winner).isBetterThan(tested(usual))
                            && !ranking.restsOnTest(Objects.requireNonNull(winner.result())),
                        isFlattered(winner) || isFlattered(usual))));
  }

  private static boolean isFlattered(Run run) {
    Estimate estimate = Objects.requireNonNull(run.result()).estimate();
    return estimate != null && estimate.changed() != null;
  }

  private static Score tested(Run run) {
    return Objects.requireNonNull(run.result()).testScore();
  }

  private Optional<Run> defaultRun(SearchFinal plan) {
    TrainingSpec wanted = plan.defaultRun();
    return registry
        .newestFirst()
        .filter(run -> run.hasModel() && wanted.dataset().equals(run.datasetId()))
        .filter(run ->
            run.training().model() == wanted.model()
                && run.training().hyperparameters().equals(wanted.hyperparameters()))
        .filter(run -> run.steering().requests().isEmpty() && run.submission().startFrom() == null)
        .filter(run -> run.submission().trial() == null && !run.id().equals(id(WINNER)))
        .findFirst();
  }

  private Submitted submit(String role, TrainingSpec spec, Run best, @Nullable Lineage parent) {
    String name = Objects.requireNonNullElse(best.spec().name(), "1").replaceFirst("\\d+$", role);
    int priority = search.spec().priority();
    return new Submitted(
        id(role),
        spec.withName(name).by(search.spec().run().submittedBy()),
        search.submission().requestHash(),
        parent,
        null,
        priority == SearchRequest.DEFAULT_PRIORITY ? null : priority,
        null,
        null);
  }

  private String id(String role) {
    return RunIds.ofKey(role + " of search " + search.id());
  }
}
