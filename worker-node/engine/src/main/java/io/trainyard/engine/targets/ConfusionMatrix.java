package io.trainyard.engine.targets;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.ConfusionCell;
import io.trainyard.engine.targets.ScoredPrediction.ClassPrediction;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The confusion matrix of a classifier's predictions, and the metrics of each class. */
record ConfusionMatrix(List<String> classNames, List<ClassPrediction> predictions) {
  /** Returns the precision and recall of each class. */
  List<ClassFigures> classMetrics() {
    long[] items = new long[classNames.size()];
    long[] correct = new long[classNames.size()];
    long[] predicted = new long[classNames.size()];
    for (ClassPrediction prediction : predictions) {
      items[prediction.actual()]++;
      predicted[prediction.predicted()]++;
      correct[prediction.actual()] += prediction.error() == 0 ? 1 : 0;
    }
    return IntStream.range(0, classNames.size())
        .mapToObj(i -> new ClassAccuracy(classNames.get(i), items[i], correct[i], predicted[i]))
        .map(ClassFigures::of)
        .toList();
  }

  /** Returns the non-empty cells with some example items each, or none for too many classes. */
  List<ConfusionCell> cells() {
    if (classNames.size() > ConfusionCell.MAX_CLASSES) {
      return List.of();
    }
    Map<Integer, List<ClassPrediction>> cells =
        predictions.stream()
            .sorted(ClassificationScorer.MOST_CONFIDENT_FIRST)
            .collect(
                groupingBy(
                    prediction -> prediction.actual() * classNames.size() + prediction.predicted(),
                    TreeMap::new,
                    toList()));
    return cells.values().stream().map(ConfusionMatrix::cell).toList();
  }

  private static ConfusionCell cell(List<ClassPrediction> inCell) {
    return new ConfusionCell(
        inCell.get(0).actual(),
        inCell.get(0).predicted(),
        inCell.size(),
        inCell.stream()
            .limit(Assessment.DEFAULT_ITEMS)
            .map(prediction -> prediction.position().place())
            .toList());
  }
}
