package io.trainyard.contract.internal.facts;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.compat.AsSent;
import io.trainyard.contract.run.RunView;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The parts of a run that this version does not understand, in the words of the master. */
public final class SentFacts {
  private static final int MAX_FIGURES = 3;

  /** Other facts and the heading show them. */
  private static final Set<String> SHOWN = Set.of("state", "model");

  private SentFacts() {}

  static Stream<Fact> of(RunView run, RunFacts.Group group) {
    return AsSent.of(run).stream()
        .flatMap(
            sent ->
                sent.unread().stream()
                    .filter(field -> !SHOWN.contains(field) && groupOf(field) == group)
                    .map(
                        field ->
                            new Fact(Words.printable(field), String.join("\n", sent.lines(field)))))
        .filter(fact -> !fact.value().isEmpty());
  }

  private static RunFacts.Group groupOf(String field) {
    return switch (field) {
      case "hyperparameters", "progress" -> RunFacts.Group.TRAINING;
      case "result", "checkpoint" -> RunFacts.Group.SCORES;
      default -> RunFacts.Group.RUN;
    };
  }

  /** The first values of the result, or else of the progress, of a run of an unknown kind. */
  public static Optional<String> figures(RunView run) {
    return AsSent.of(run).filter(any -> !run.hasKnownKind()).stream()
        .flatMap(sent -> Stream.of(sent.lines("result"), sent.lines("progress")))
        .filter(lines -> !lines.isEmpty())
        .findFirst()
        .map(lines -> Words.some(lines, MAX_FIGURES));
  }
}
