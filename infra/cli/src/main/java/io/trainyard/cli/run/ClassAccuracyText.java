package io.trainyard.cli.run;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Style;
import io.trainyard.cli.text.Table;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats how well a model recognises each class, and warns of a model that has not learned.
 *
 * @param names names of the classes; may be empty
 */
public record ClassAccuracyText(Style style, List<String> names) {
  private static final int SHOWN = 10;
  private static final int COLUMNS = 80;

  public ClassAccuracyText {
    names = List.copyOf(names);
  }

  /** The names of the classes of a run's dataset; empty if they are not known. */
  public static List<String> namesOf(RunView run, TrainyardClient client) {
    String dataset = run.datasetId();
    if (dataset == null || run.result() == null) {
      return List.of();
    }
    try {
      return client.datasets().find(dataset).labels();
    } catch (TrainyardException e) {
      // The dataset was removed, or the cluster does not answer: the numbers have to do.
      return List.of();
    }
  }

  public List<String> lines(RunResult result) {
    List<ClassAccuracy> classes = ClassAccuracy.of(result, names);
    List<String> lines = new ArrayList<>();
    if (classes.isEmpty()) {
      return lines;
    }
    lines.add(
        classes.size() > SHOWN
            ? "The %d of %d classes with the lowest test accuracy:".formatted(SHOWN, classes.size())
            : "Test accuracy of each class:");
    lines.addAll(
        table(classes.size() > SHOWN ? ClassAccuracy.lowest(classes, SHOWN) : classes)
            .fitted(COLUMNS, "...")
            .lines(style));
    warnings(classes).forEach(warning -> lines.add(style.caution(Words.safe(warning))));
    return lines;
  }

  private static Table table(List<ClassAccuracy> classes) {
    Table table = new Table("~CLASS", ">TEST ITEMS", ">ACCURACY");
    for (ClassAccuracy one : classes) {
      table.row(
          one.name(),
          QuantityFormat.count(one.items()),
          one.items() == 0 ? "-" : QuantityFormat.percent(one.accuracy()));
    }
    return table;
  }

  private static List<String> warnings(List<ClassAccuracy> classes) {
    List<String> warnings = new ArrayList<>();
    List<String> never =
        classes.stream().filter(ClassAccuracy::isNeverPredicted).map(ClassAccuracy::name).toList();
    if (!never.isEmpty()) {
      warnings.add("The model never predicts " + Words.some(never, SHOWN) + ".");
    }
    long items = classes.stream().mapToLong(ClassAccuracy::items).sum();
    ClassAccuracy.baselineNotBeaten(classes)
        .ifPresent(
            largest ->
                warnings.add(
                    "The model is no better than always answering %s, which is right for %s."
                        .formatted(
                            largest.name(),
                            QuantityFormat.percent((double) largest.items() / items))));
    return warnings;
  }
}
