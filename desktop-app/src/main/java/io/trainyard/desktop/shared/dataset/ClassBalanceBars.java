package io.trainyard.desktop.shared.dataset;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ProgressMeter;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The number of items in each class as bars, relative to the largest class. */
final class ClassBalanceBars extends ScrollPane {
  private static final int LINES_WITHOUT_SCROLLING = 5;
  private static final double LINE_HEIGHT = 22;
  private static final double MIN_NAME_WIDTH = 40;
  private static final double MAX_NAME_WIDTH = 150;
  private static final double CHARACTER_WIDTH = 7;

  private final Translations texts;
  private final VBox lines = new VBox(2);

  ClassBalanceBars(Translations texts) {
    this.texts = texts;
    setContent(lines);
    setFitToWidth(true);
    // Separates the numbers from the scroll bar.
    lines.setPadding(new Insets(0, 4, 0, 0));
    setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    VBox.setVgrow(this, Priority.ALWAYS);
  }

  void show(List<ClassCount> balance) {
    long max = balance.stream().mapToLong(ClassCount::items).max().orElse(1);
    double nameWidth = nameWidth(balance);
    lines.getChildren().setAll(balance.stream().map(count -> line(count, max, nameWidth)).toList());
    double height = LINE_HEIGHT * Math.max(2, Math.min(LINES_WITHOUT_SCROLLING, balance.size()));
    setMinHeight(height);
    setPrefHeight(height);
  }

  /** Estimates the width of the longest name. */
  private static double nameWidth(List<ClassCount> balance) {
    int longest = balance.stream().mapToInt(count -> count.name().length()).max().orElse(0);
    return Math.max(MIN_NAME_WIDTH, Math.min(MAX_NAME_WIDTH, longest * CHARACTER_WIDTH));
  }

  private Node line(ClassCount count, long max, double nameWidth) {
    Label name = LabelFactory.caption(count.name());
    name.setTooltip(new Tooltip(count.name()));
    Nodes.fixWidth(name, nameWidth);
    ProgressMeter meter = new ProgressMeter();
    meter.show((double) count.items() / Math.max(1, max));
    Nodes.fillWidth(meter);
    Label number = LabelFactory.of(texts.formats().integer(count.items()), "mono");
    number.setMinWidth(56);
    number.setAlignment(Pos.CENTER_RIGHT);
    HBox line = new HBox(name, meter, number);
    line.getStyleClass().add("balance-line");
    return line;
  }
}
