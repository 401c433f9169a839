package io.trainyard.contract.internal.label;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Each picture has any number of boxes of these classes, also none. */
public record BoxSet(List<String> names, BoxLabel source) implements LabelType {
  /** Returns a text such as "3 fish, 1 shark", with the most frequent name first. */
  public static String countsOf(Stream<String> names) {
    return names
        .collect(Collectors.groupingBy(name -> name, TreeMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .map(count -> count.getValue() + " " + count.getKey())
        .collect(Collectors.joining(", "));
  }

  /** Returns whether a text from {@link #countsOf} has this name. */
  public static boolean counts(String text, String name) {
    return Pattern.compile("(^|, )\\d+ " + Pattern.quote(name) + "(, \\d|$)").matcher(text).find();
  }

  @Override
  public <R> R match(Cases<R> cases) {
    return cases.boxes(this);
  }

  @Override
  public LabelKind kind() {
    return LabelKind.BOXES;
  }

  @Override
  public boolean hasVersions() {
    return false;
  }

  @Override
  public boolean canBeExplained() {
    return false;
  }

  @Override
  public String brief() {
    return names.size() + " (boxes)";
  }

  @Override
  public String text(double[] label) {
    return countsOf(
        PictureBoxes.ofLabel(label).boxes().stream().map(box -> names.get(box.classIndex())));
  }

  @Override
  public List<String> answerColumns(int top) {
    return PredictedObjects.COLUMNS;
  }

  @Override
  public Optional<ReasonCode> obstacleTo(HyperparameterDefinition<?> setting) {
    return setting.group() == HyperparameterDefinition.Group.AUGMENTATION
            || List.of(
                    HyperparameterCatalog.FINE_TUNE,
                    HyperparameterCatalog.RECIPE,
                    HyperparameterCatalog.CLASS_WEIGHTS,
                    HyperparameterCatalog.LABEL_SMOOTHING,
                    HyperparameterCatalog.TREES,
                    HyperparameterCatalog.ANSWER,
                    HyperparameterCatalog.FOLDS)
                .contains(setting)
        ? Optional.of(ReasonCode.SETTING_NOT_WITH_BOXES)
        : Optional.empty();
  }
}
