package io.trainyard.desktop.page.models;

import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.ProgressMeter;
import io.trainyard.desktop.text.LocalFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * A share for each class as bars, in class order: its probability or accuracy. Shows at most ten.
 */
final class ProbabilityBars extends VBox {
  static final int MAX_CLASSES = 10;
  private static final int DIGITS = 2;
  private static final int NONE = -1;

  private final LocalFormats formats;
  private final List<Bar> bars = new ArrayList<>();

  ProbabilityBars(LocalFormats formats) {
    this.formats = formats;
    getStyleClass().add("class-bars");
  }

  /** Reuses the rows, so that the layout stays stable while the user draws. */
  void show(Prediction prediction, int maxClasses) {
    List<ClassProbability> classes = prediction.classes().stream().limit(maxClasses).toList();
    show(mostProbable(classes), classes.get(0).index());
  }

  /** Shows the accuracy of the classes that the model recognises worst. */
  void show(List<ClassAccuracy> classes) {
    Set<ClassAccuracy> lowest = Set.copyOf(ClassAccuracy.lowest(classes, MAX_CLASSES));
    List<ClassProbability> shown =
        IntStream.range(0, classes.size())
            .filter(i -> lowest.contains(classes.get(i)))
            .mapToObj(
                i -> new ClassProbability(i, classes.get(i).name(), classes.get(i).accuracy()))
            .toList();
    show(shown, NONE);
  }

  private void show(List<ClassProbability> shown, int best) {
    while (bars.size() < shown.size()) {
      Bar bar = new Bar();
      bars.add(bar);
      getChildren().add(bar);
    }
    while (bars.size() > shown.size()) {
      getChildren().remove(bars.remove(bars.size() - 1));
    }
    for (int i = 0; i < shown.size(); i++) {
      bars.get(i).show(shown.get(i), shown.get(i).index() == best);
    }
  }

  /** The most likely classes, in class order. */
  static List<ClassProbability> mostProbable(List<ClassProbability> likeliestFirst) {
    return likeliestFirst.stream()
        .limit(MAX_CLASSES)
        .sorted(Comparator.comparingInt(ClassProbability::index))
        .toList();
  }

  private final class Bar extends HBox {
    private final Label name = LabelFactory.of("", "class-name");
    private final ProgressMeter meter = new ProgressMeter();
    private final Label share = LabelFactory.of("", "class-share");

    Bar() {
      getStyleClass().add("class-bar");
      setAlignment(Pos.CENTER_LEFT);
      HBox.setHgrow(meter, Priority.ALWAYS);
      getChildren().addAll(name, meter, share);
    }

    void show(ClassProbability one, boolean best) {
      name.setText(one.label());
      meter.show(one.probability());
      share.setText(formats.fixed(one.probability(), DIGITS));
      setAccessibleText(one.label() + " " + formats.percent(one.probability()));
      getStyleClass().remove("best");
      if (best) {
        getStyleClass().add("best");
      }
    }
  }
}
