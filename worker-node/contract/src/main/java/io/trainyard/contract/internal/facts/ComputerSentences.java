package io.trainyard.contract.internal.facts;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import io.trainyard.contract.internal.text.ComputerWorkText;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.run.Bottleneck;
import io.trainyard.contract.run.ComputerWork;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.RunWorkers;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Words how the computers share a run, in a few sentences however many they are. */
public record ComputerSentences(Sentences sentences) {
  public static final ComputerSentences PLAIN = new ComputerSentences(Sentences.PLAIN);

  /** Up to this many computers or workers are described one by one. */
  public static final int FEW = 3;

  /** Returns what each computer has done so far, or by the end of the run. */
  public static List<ComputerWork> computersOf(RunView run) {
    RunResult result = run.result();
    return result != null
        ? result.computers()
        : workersOf(run).map(RunWorkers::computers).orElse(List.of());
  }

  private static Optional<RunWorkers> workersOf(RunView run) {
    return Optional.ofNullable(run.state().isTerminal() ? null : run.progress())
        .map(RunProgress::workers);
  }

  /** Returns each computer's share, and why some do not help. */
  public List<String> work(List<ComputerWork> computers) {
    return computers.size() <= FEW
        ? computers.stream().map(this::of).toList()
        : Stream.concat(Stream.of(shares(computers)), unused(computers).stream()).toList();
  }

  private String of(ComputerWork work) {
    return work.computer() + " " + new ComputerWorkText(sentences).of(work) + ".";
  }

  private String shares(List<ComputerWork> computers) {
    return sentences.get(
        "computers.shares",
        computers.stream()
            .filter(work -> work.share() > 0 || work.released() == null)
            .map(work -> work.computer() + " " + share(work))
            .collect(joining(", ")));
  }

  public String share(ComputerWork work) {
    return sentences.get("computers.share", Math.round(100 * work.share()));
  }

  /** Returns one sentence for each reason for which computers do not help. */
  public List<String> unused(List<ComputerWork> computers) {
    return computers.stream()
        .filter(work -> work.released() != null)
        .collect(groupingBy(ComputerWork::released, TreeMap::new, toList()))
        .values()
        .stream()
        .map(group -> group.size() == 1 ? of(group.get(0)) : unusedGroup(group))
        .toList();
  }

  private String unusedGroup(List<ComputerWork> group) {
    String code = Objects.requireNonNull(group.get(0).released());
    String why = sentences.find("computers." + code).orElse(code);
    return sentences.get(
        "computers.unused", names(group.stream().map(ComputerWork::computer).toList()), why);
  }

  /** Joins at least two names, as in "a, b and c" or "a, b, c and 7 others". */
  public String names(List<String> names) {
    int named = Math.min(names.size() - 1, FEW);
    String first = String.join(", ", names.subList(0, named));
    return sentences.get("computers.names", first, names.size() - named, names.get(named));
  }

  /**
   * Says what limits a run now. Only adaptive rounds can say "nothing". They show in savings,
   * unless those come from folds or from encoding.
   */
  public Optional<String> limit(RunView run) {
    boolean measured =
        workersOf(run).filter(workers -> workers.count() > 1).isPresent()
            && run.training().hyperparameters().folds() == 1
            && run.work().encoder().isEmpty()
            && computersOf(run).stream().anyMatch(work -> work.savedSeconds() != null);
    return workersOf(run)
        .map(RunWorkers::limit)
        .map(limit -> sentences.get("computers.limit", cause(limit)))
        .or(() -> measured ? sentences.find("computers.noLimit") : Optional.empty());
  }

  /** Returns, for example, "the link". */
  public String cause(Bottleneck limit) {
    String computer = Objects.requireNonNullElse(limit.computer(), "");
    return sentences
        .find("computers.limit." + limit.code(), computer, computer.length())
        .orElse((limit.code() + " " + computer).strip());
  }

  /** Compares a run with its own computer alone; empty if no other has helped. */
  public Optional<String> speedUp(RunView run) {
    return Optional.ofNullable(run.result())
        .map(RunResult::estimatedSpeedUp)
        .map(factor ->
            sentences.get("computers.speedUp", computersOf(run).get(0).computer(), factor));
  }
}
