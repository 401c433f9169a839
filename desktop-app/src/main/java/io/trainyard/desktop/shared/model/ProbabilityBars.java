package io.trainyard.desktop.shared.model;

import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ProgressMeter;
import io.trainyard.desktop.text.LocalFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;

/** A bar for each of at most ten classes, in class order: its probability or its accuracy. */
final class ProbabilityBars extends GridPane {
  static final int MAX_CLASSES = 10;

  private static final double MIN_METER_WIDTH = 16;

  private final LocalFormats formats;
  private final List<Bar> bars = new ArrayList<>();

  ProbabilityBars(LocalFormats formats) {
    this.formats = formats;
    getStyleClass().add("class-bars");
    ColumnConstraints meters =
        new ColumnConstraints(MIN_METER_WIDTH, MIN_METER_WIDTH, Double.MAX_VALUE);
    meters.setHgrow(Priority.ALWAYS);
    getColumnConstraints().setAll(new ColumnConstraints(), meters);
  }

  /** Reuses the rows, so that the layout stays stable while the user draws. */
  void show(List<ClassProbability> likeliestFirst, List<String> given) {
    fill(
        likeliestFirst.stream().sorted(Comparator.comparingInt(ClassProbability::index)).toList(),
        given);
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
    fill(shown, List.of());
  }

  private void fill(List<ClassProbability> shown, List<String> given) {
    while (bars.size() < shown.size()) {
      Bar bar = new Bar();
      addRow(bars.size(), bar.name, bar.meter, bar.percent);
      bars.add(bar);
    }
    while (bars.size() > shown.size()) {
      Bar bar = bars.remove(bars.size() - 1);
      getChildren().removeAll(bar.name, bar.meter, bar.percent);
    }
    for (int i = 0; i < shown.size(); i++) {
      bars.get(i).show(shown.get(i), given.contains(shown.get(i).label()));
    }
  }

  private final class Bar {
    private final Label name = LabelFactory.wrapped("", "class-name");
    private final ProgressMeter meter = new ProgressMeter();
    private final Label percent = LabelFactory.of("", "class-share");

    void show(ClassProbability entry, boolean best) {
      name.setText(entry.label());
      meter.show(entry.probability());
      percent.setText(formats.percent(entry.probability()));
      meter.setAccessibleText(entry.label() + " " + percent.getText());
      Nodes.mark(meter, "best", best);
      Nodes.mark(percent, "best", best);
    }
  }
}
