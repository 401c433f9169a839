package io.trainyard.desktop.page.run;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.internal.text.ComputerWorkText;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.contract.run.WorkerSpeed;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.Translations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Describes the workers that learn a run together, or have learned it.
 *
 * @param lost the workers that the cluster misses, whose last figures a run may still report
 */
record WorkerFacts(Translations texts, RunView run, List<String> lost) {

  /**
   * How many workers learn the run now or have learned it; empty if it was one, unless more were
   * requested. Then it also tells why.
   */
  Optional<String> workers() {
    CodedReason limit = run.workerLimit();
    if (limit == null) {
      return changes().or(() -> current().map(this::present));
    }
    String counts = changes().orElse("1");
    return Optional.of(
        ReasonTexts.text(texts, limit).map(why -> counts + ", " + why).orElse(counts));
  }

  /** Such as "2", or "1 of 2" while the run's own worker learns the share of a missing one. */
  private String present(RunWorkers workers) {
    int present = presentCount().orElse(workers.count());
    return present < workers.count()
        ? texts.get("run.figure.of", present, workers.count())
        : Integer.toString(present);
  }

  /** How many workers contribute now; empty unless several were meant to. */
  Optional<Integer> presentCount() {
    return current().map(workers -> Math.max(1, speeds().size()));
  }

  private Optional<String> changes() {
    RunResult result = run.result();
    return result == null
        ? Optional.empty()
        : Optional.ofNullable(result.workers()).map(this::changes);
  }

  /** How many threads its own worker may use now. */
  Optional<String> threads() {
    return Optional.ofNullable(run.progress())
        .filter(progress -> !run.state().isTerminal())
        .map(RunProgress::threads)
        .map(String::valueOf);
  }

  /** What each worker contributes now, by its name. */
  Map<String, String> speeds() {
    Map<String, String> speeds = new LinkedHashMap<>();
    current().map(RunWorkers::speeds).orElse(List.of()).stream()
        .filter(worker -> !lost.contains(worker.worker()))
        .forEach(worker -> speeds.put(worker.worker(), speed(worker)));
    return speeds;
  }

  /** What each computer has done, by its name. */
  Map<String, String> computers() {
    Map<String, String> done = new LinkedHashMap<>();
    ComputerWorkText text = new ComputerWorkText(texts.sentences());
    Optional.ofNullable(run.result())
        .map(RunResult::computers)
        .orElse(List.of())
        .forEach(work -> done.put(work.computer(), text.of(work)));
    return done;
  }

  private String speed(WorkerSpeed worker) {
    return texts.get(
        "run.fact.workerSpeed", texts.formats().integer(Math.round(worker.imagesPerSecond())));
  }

  /** The share of time that goes into exchanging networks. */
  Optional<String> exchange() {
    return current().map(workers -> texts.formats().percent(workers.exchangeShare()));
  }

  private Optional<RunWorkers> current() {
    RunProgress progress = run.progress();
    return progress == null ? Optional.empty() : Optional.ofNullable(progress.workers());
  }

  private String changes(List<WorkerCountChange> counts) {
    return counts.stream()
        .map(
            count ->
                count.iteration() == 1
                    ? Integer.toString(count.workers())
                    : texts.get(
                        "run.fact.workersChange",
                        count.workers(),
                        texts.formats().integer(count.iteration())))
        .collect(Collectors.joining(", "));
  }
}
