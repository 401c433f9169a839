package io.trainyard.contract.internal.facts;

import io.trainyard.contract.internal.text.ComputerWorkText;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.run.Bottleneck;
import io.trainyard.contract.run.ComputerWork;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.RunWorkers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Words how the computers share a run, in a few sentences however many they are. */
public record ComputerSentences(Sentences sentences) {
  public static final ComputerSentences PLAIN = new ComputerSentences(Sentences.PLAIN);

  /** Up to this many computers or workers are described one by one. */
  public static final int FEW = 3;

  private static final int MAX_SHARES = 12;

  /** A smaller gain is within the error of the estimate. */
  private static final double MIN_SPEED_UP = 1.05;

  /** Returns what each computer has done so far, or by the end of the run. */
  public static List<ComputerWork> computersOf(RunView run) {
    RunResult result = run.result();
    RunProgress progress = run.state().isTerminal() ? null : run.progress();
    return result != null
        ? result.computers()
        : progress == null ? List.of() : progress.computers();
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
    List<ComputerWork> largestFirst =
        computers.stream()
            .filter(work -> work.share() > 0 || work.released() == null)
            .sorted(Comparator.comparingDouble(ComputerWork::share).reversed())
            .toList();
    int named = largestFirst.size() <= MAX_SHARES ? largestFirst.size() : MAX_SHARES / 2;
    List<String> parts = new ArrayList<>();
    largestFirst
        .subList(0, named)
        .forEach(work -> parts.add(work.computer() + " " + share(work.share())));
    List<ComputerWork> others = largestFirst.subList(named, largestFirst.size());
    if (!others.isEmpty()) {
      double rest = others.stream().mapToDouble(ComputerWork::share).sum();
      parts.add(sentences.get("computers.otherShares", others.size(), share(rest)));
    }
    return sentences.get("computers.shares", String.join(", ", parts));
  }

  public String share(double fraction) {
    return sentences.get("computers.share", Math.round(100 * fraction));
  }

  /** Returns one sentence for each reason for which computers do not help. */
  public List<String> unused(List<ComputerWork> computers) {
    return computers.stream()
        .filter(work -> work.released() != null)
        .collect(
            Collectors.groupingBy(ComputerWork::released, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(group -> group.size() == 1 ? of(group.get(0)) : unusedGroup(group))
        .toList();
  }

  private String unusedGroup(List<ComputerWork> group) {
    String code = Objects.requireNonNull(group.get(0).released());
    return sentences.get(
        group.stream().allMatch(work -> work.share() > 0)
            ? "computers.released"
            : "computers.noHelp",
        names(group.stream().map(ComputerWork::computer).toList()),
        sentences
            .find("computers." + code)
            .or(() -> sentences.find("computer." + code))
            .orElse(code));
  }

  /** Joins at least two names, as in "a, b and c" or "a, b, c and 7 others". */
  public String names(List<String> names) {
    int first = Math.min(names.size() - 1, FEW);
    return sentences.get(
        "computers.names",
        String.join(", ", names.subList(0, first)),
        names.size() - first,
        names.get(first));
  }

  /** Says what limits a run now; empty if nothing does. */
  public Optional<String> limit(@Nullable RunProgress progress) {
    return Optional.ofNullable(progress)
        .map(RunProgress::workers)
        .map(RunWorkers::limit)
        .map(limit -> sentences.get("computers.limit", cause(limit)));
  }

  /** Returns, for example, "the link". */
  public String cause(Bottleneck limit) {
    String computer = Objects.requireNonNullElse(limit.computer(), "");
    return sentences
        .find("computers.limit." + limit.code(), computer, computer.length())
        .orElse(computer.isEmpty() ? limit.code() : limit.code() + " (" + computer + ")");
  }

  /** Compares a run with its own computer alone; empty if no other has helped. */
  public Optional<String> speedUp(@Nullable RunResult result) {
    Double factor = result == null ? null : result.estimatedSpeedUp();
    if (result == null || factor == null) {
      return Optional.empty();
    }
    return Optional.of(
        sentences.get(
            factor < MIN_SPEED_UP ? "computers.noSpeedUp" : "computers.speedUp",
            result.computers().get(0).computer(),
            factor));
  }
}
