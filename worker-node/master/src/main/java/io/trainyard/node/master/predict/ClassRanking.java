package io.trainyard.node.master.predict;

import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.PredictedTags;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

final class ClassRanking {
  private ClassRanking() {}

  /** The most probable classes, the best first; of equal ones, the one with the lower number. */
  static List<ClassProbability> best(float[] probabilities, List<String> labels, int top) {
    List<ClassProbability> ranking = new ArrayList<>();
    boolean[] listed = new boolean[probabilities.length];
    while (ranking.size() < Math.min(top, probabilities.length)) {
      int best = mostProbable(probabilities, listed);
      listed[best] = true;
      ranking.add(new ClassProbability(best, labels.get(best), probabilities[best]));
    }
    return ranking;
  }

  /** Ranks the classes, but of two classes, the one that a threshold chooses comes first. */
  static List<ClassProbability> best(
      float[] probabilities, List<String> labels, int top, @Nullable Double threshold) {
    if (threshold == null) {
      return best(probabilities, labels, top);
    }
    // This compares floats, as the ONNX graph does.
    int first = probabilities[1] >= threshold.floatValue() ? 1 : 0;
    return IntStream.of(first, 1 - first)
        .limit(top)
        .mapToObj(i -> new ClassProbability(i, labels.get(i), probabilities[i]))
        .toList();
  }

  /** Returns all tags by their probability, but the given ones before the others. */
  static List<ClassProbability> ofTags(
      float[] probabilities, List<String> names, PredictedTags tags) {
    return IntStream.range(0, names.size())
        .mapToObj(i -> new ClassProbability(i, names.get(i), probabilities[i]))
        .sorted(
            Comparator.comparing((ClassProbability tag) -> tags.given().contains(tag.label()))
                .thenComparingDouble(ClassProbability::probability)
                .reversed())
        .toList();
  }

  private static int mostProbable(float[] probabilities, boolean[] listed) {
    int best = -1;
    for (int i = 0; i < probabilities.length; i++) {
      if (!listed[i] && (best < 0 || Float.compare(probabilities[i], probabilities[best]) > 0)) {
        best = i;
      }
    }
    return best;
  }
}
