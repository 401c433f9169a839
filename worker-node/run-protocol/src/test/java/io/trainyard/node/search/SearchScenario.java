package io.trainyard.node.search;

import io.trainyard.contract.journal.JournalEvent.Claimed;
import io.trainyard.contract.journal.JournalEvent.SearchSubmitted;
import io.trainyard.contract.journal.JournalEvent.Started;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.journal.JournalEvent.Succeeded;
import io.trainyard.contract.journal.JournalEvent.TrialReported;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.search.ScriptSearch;
import io.trainyard.contract.search.SearchGoal;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.contract.search.Trial;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.run.Search;
import io.trainyard.node.testing.SampleRecords;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds the journal of a search, whose trials have the run ids {@code t1}, {@code t2} etc. */
public final class SearchScenario {
  public static final String SEARCH = "search-1";

  public final RunScenario journal;
  public final Owner owner;

  public SearchScenario(RunScenario journal) {
    this.journal = journal;
    this.owner = journal.worker("worker-1");
  }

  /** The settings of a search with learning rates from 0.0001 to 0.01 and 9 epochs. */
  public static SearchSpec spec(SearchMethod method, int runs) {
    return new SearchRequest(
            "mlp", Map.of("learningRate", "0.0001..0.01"), runs, null, method, null, null)
        .toSpec(null);
  }

  public SearchScenario submitted(SearchSpec spec) {
    journal.then(new SearchSubmitted(SEARCH, spec, "hash", null));
    return this;
  }

  public Search search() {
    return journal.registry().searches().find(SEARCH).orElseThrow();
  }

  /** Submits the next trial. */
  public SearchScenario trial() {
    int number = search().nextNumber();
    journal.then(
        new Submitted(
            "t" + number,
            search().nextRun(),
            "hash",
            null,
            null,
            -100,
            new Trial(SEARCH, number),
            null));
    return this;
  }

  /** Submits the next trial and starts it on the worker. */
  public SearchScenario runningTrial() {
    String run = "t" + search().nextNumber();
    trial();
    journal
        .opened(run, 1)
        .then(new Claimed(run, 1, owner))
        .then(new Started(run, 1, owner, 0, RunScenario.START, RunScenario.START));
    return this;
  }

  public SearchScenario reported(int trial, int epoch, double accuracy) {
    return reported(trial, epoch, accuracy, 1);
  }

  public SearchScenario reported(int trial, int epoch, double accuracy, double loss) {
    int attempt = journal.run("t" + trial).attemptNumber();
    Owner holder =
        Objects.requireNonNull(journal.run("t" + trial).lastAttempt().orElseThrow().owner());
    journal.then(new TrialReported("t" + trial, attempt, holder, epoch, accuracy, loss, null));
    return this;
  }

  public SearchScenario succeeded(int trial, double accuracy) {
    journal.then(new Succeeded("t" + trial, 1, owner, result("m" + trial, accuracy)));
    return this;
  }

  private static RunResult result(String model, double accuracy) {
    PhaseTimes times = new PhaseTimes(0, 1, 0, 0, 0);
    return SampleRecords.runResult(
        model, 1, 1, 9, 90, 0.1, accuracy, 0.8, 0.2, List.of(), 1000, times);
  }

  /** A search over a script that tries the learning rates 1 to 9, and maximizes "f1". */
  public static SearchSpec scriptSpec(int runs, @Nullable Integer values) {
    ScriptSpec script =
        RunScenario.scriptSpec("host", 0)
            .script()
            .withCommand(List.of("python", "train.py", "--token", "abc", "--lr={lr}"));
    var search =
        new ScriptSearch(
            new ScriptRequest(script, null, null), null, new SearchGoal("f1", true, values), null);
    return SearchRequest.ofScript(search, Map.of("lr", "1..9"), runs, null, null).checkedScript();
  }
}
