package io.trainyard.engine.assessment;

import io.trainyard.engine.targets.JudgedAnswer;
import io.trainyard.engine.targets.Position;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Ranks the answers that differ from their labels. */
final class Mistakes {

  private static final int MOST_WORST = 100;

  /** A tenth of the most held-out answers. */
  private static final int MOST_DOUBTFUL = 2000;

  /** A label is doubtful if another class is so many times as probable. */
  private static final double DOUBTFUL_ODDS = 2;

  /**
   * Or if its residual is so many times the one that a tenth exceed: five deviations of normal
   * errors. The median would be near 0 for a label that mostly is.
   */
  private static final double DOUBTFUL_RESIDUAL = 3;

  private static final Comparator<JudgedAnswer.OfClass> SUREST_FIRST =
      Comparator.comparingDouble(
              (JudgedAnswer.OfClass answer) -> answer.ofActual() - answer.ofPredicted())
          .thenComparing(JudgedAnswer::position, Position.IN_ORDER);

  private Mistakes() {}

  /**
   * For classes, the pairs of actual and predicted class take turns, so that the first ones show
   * each kind of mistake.
   */
  static List<JudgedAnswer> worst(List<JudgedAnswer> answers) {
    Map<List<Integer>, Integer> seen = new HashMap<>();
    Map<Integer, List<JudgedAnswer>> turns = new TreeMap<>();
    for (JudgedAnswer.OfClass wrong : wrongClasses(answers).toList()) {
      int turn = seen.merge(List.of(wrong.actual(), wrong.predicted()), 1, Integer::sum);
      turns.computeIfAbsent(turn, key -> new ArrayList<>()).add(wrong);
    }
    Stream<JudgedAnswer.OfNumber> numbers = largestFirst(answers, JudgedAnswer::error);
    return Stream.concat(turns.values().stream().flatMap(List::stream), numbers)
        .limit(MOST_WORST)
        .toList();
  }

  /** The answers that contradict their labels most firmly. */
  static List<JudgedAnswer> doubtful(List<JudgedAnswer> answers) {
    List<JudgedAnswer.OfNumber> numbers =
        largestFirst(answers, JudgedAnswer.OfNumber::residual).toList();
    double limit =
        numbers.isEmpty() ? 0 : DOUBTFUL_RESIDUAL * numbers.get(numbers.size() / 10).residual();
    return Stream.<JudgedAnswer>concat(
            wrongClasses(answers)
                .filter(answer -> answer.ofPredicted() >= DOUBTFUL_ODDS * answer.ofActual()),
            numbers.stream().filter(answer -> answer.residual() > limit))
        .limit(MOST_DOUBTFUL)
        .toList();
  }

  private static Stream<JudgedAnswer.OfClass> wrongClasses(List<JudgedAnswer> answers) {
    return JudgedAnswer.only(JudgedAnswer.OfClass.class, answers).stream()
        .filter(answer -> answer.error() > 0)
        .sorted(SUREST_FIRST);
  }

  private static Stream<JudgedAnswer.OfNumber> largestFirst(
      List<JudgedAnswer> answers, ToDoubleFunction<JudgedAnswer.OfNumber> size) {
    return JudgedAnswer.only(JudgedAnswer.OfNumber.class, answers).stream()
        .sorted(
            Comparator.comparingDouble(size)
                .reversed()
                .thenComparing(JudgedAnswer::position, Position.IN_ORDER));
  }
}
