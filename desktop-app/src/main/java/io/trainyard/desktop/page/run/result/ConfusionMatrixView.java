package io.trainyard.desktop.page.run.result;

import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Locale;
import javafx.css.PseudoClass;
import javafx.geometry.HPos;
import javafx.geometry.VPos;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;

/**
 * The confusion matrix: correct predictions in green, mistakes in red, stronger with their fraction
 * of the class. A click or the arrow keys select a cell.
 */
final class ConfusionMatrixView extends Region {
  private static final int MAX_CLASSES = 30;
  private static final double HEADING_SIZE = 16;

  /** With more classes, there is only space for their numbers. */
  private static final int MAX_NAMED_CLASSES = 6;

  private static final double NAME_WIDTH = 84;
  private static final int LONG_NUMBER = 1_000;
  private static final double MIN_SIZE_FOR_TEXT = 17;

  private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");

  private final Translations texts;
  private final CellListener onSelect;
  private final Label hint = LabelFactory.placeholder("");
  private List<List<Integer>> counts = List.of();
  private List<String> names = List.of();
  private int selected = -1;
  private Color correctColour = Color.GREEN;
  private Color mistakeColour = Color.RED;

  /** Receives the selected cell and a sentence about it. */
  interface CellListener {
    void selected(int actual, int predicted, String sentence);
  }

  ConfusionMatrixView(Translations texts, CellListener onSelect) {
    this.texts = texts;
    this.onSelect = onSelect;
    setFocusTraversable(true);
    setAccessibleText(texts.get("run.confusion"));
    addEventHandler(KeyEvent.KEY_PRESSED, this::keyPressed);

    getStyleClass().add("confusion");
  }

  void colours(Color forRight, Color forWrong) {
    correctColour = forRight;
    mistakeColour = forWrong;
    build();
  }

  /** The names of the classes are shown in tooltips, and beside the matrix if they are few. */
  void show(List<List<Integer>> nextCounts, List<String> nextNames) {
    if (!nextCounts.equals(counts) || !nextNames.equals(names)) {
      counts = nextCounts;
      names = nextNames;
      build();
    }
  }

  String nameOf(int number) {
    return number < names.size() ? names.get(number) : Integer.toString(number);
  }

  private boolean isNamed() {
    return counts.size() <= MAX_NAMED_CLASSES && !names.isEmpty();
  }

  private void build() {
    getChildren().clear();
    selected = -1;
    int classes = counts.size();
    if (classes == 0 || classes > MAX_CLASSES) {
      hint.setText(
          texts.get(classes == 0 ? "run.confusion.empty" : "run.confusion.large", classes));
      getChildren().add(hint);
      return;
    }
    // The headings of the rows come first, then those of the columns, then the cells.
    for (int i = 0; i < 2 * classes; i++) {
      getChildren().add(heading(i % classes));
    }
    for (int actual = 0; actual < classes; actual++) {
      int all = counts.get(actual).stream().mapToInt(Integer::intValue).sum();
      for (int predicted = 0; predicted < classes; predicted++) {
        getChildren().add(cell(actual, predicted, all));
      }
    }
  }

  private Label heading(int number) {
    Label heading = new Label(isNamed() ? nameOf(number) : Integer.toString(number));
    heading.setTooltip(new Tooltip(nameOf(number)));
    heading.getStyleClass().add("confusion-heading");
    return heading;
  }

  private Label cell(int actual, int predicted, int all) {
    int count = counts.get(actual).get(predicted);
    double fraction = all == 0 ? 0 : count / (double) all;
    // Mistakes are rare: the square root makes 1 % visible.
    double strength =
        actual == predicted ? 0.12 + 0.5 * fraction : Math.min(0.9, Math.sqrt(fraction) * 2);
    Color colour = actual == predicted ? correctColour : mistakeColour;
    Label cell = LabelFactory.of(count == 0 ? "" : Integer.toString(count), "confusion-cell");
    Nodes.mark(cell, "confusion-long", count >= LONG_NUMBER);
    if (count > 0) {
      cell.setStyle("-fx-background-color: " + css(colour, strength) + ";");
    }
    cell.setTooltip(new Tooltip(sentence(actual, predicted)));
    cell.setOnMouseClicked(event -> {
      requestFocus();
      select(actual * counts.size() + predicted);
    });
    return cell;
  }

  private String sentence(int actual, int predicted) {
    List<Integer> row = counts.get(actual);
    int all = row.stream().mapToInt(Integer::intValue).sum();
    return texts.get(
        "run.confusion.cell", nameOf(actual), nameOf(predicted), row.get(predicted), all);
  }

  private void keyPressed(KeyEvent event) {
    int step =
        switch (event.getCode()) {
          case LEFT -> -1;
          case RIGHT -> 1;
          case UP -> -counts.size();
          case DOWN -> counts.size();
          default -> 0;
        };
    int next = selected < 0 ? 0 : selected + step;
    if (step != 0 && next >= 0 && next < counts.size() * counts.size()) {
      select(next);
      event.consume();
    }
  }

  /** Selects a cell by its number, counted row by row. */
  private void select(int cell) {
    mark(selected, false);
    selected = cell;
    mark(selected, true);
    int actual = cell / counts.size();
    int predicted = cell % counts.size();
    setAccessibleText(sentence(actual, predicted));
    onSelect.selected(actual, predicted, sentence(actual, predicted));
  }

  private void mark(int cell, boolean on) {
    if (cell >= 0) {
      getChildren().get(2 * counts.size() + cell).pseudoClassStateChanged(SELECTED, on);
    }
  }

  private static String css(Color colour, double strength) {
    return String.format(
        Locale.ROOT,
        "rgba(%d, %d, %d, %.3f)",
        Math.round(colour.getRed() * 255),
        Math.round(colour.getGreen() * 255),
        Math.round(colour.getBlue() * 255),
        strength);
  }

  @Override
  protected void layoutChildren() {
    int classes = counts.size();
    if (getChildren().contains(hint)) {
      layoutInArea(hint, 0, 0, getWidth(), getHeight(), 0, HPos.CENTER, VPos.CENTER);
      return;
    }
    double left = isNamed() ? NAME_WIDTH : HEADING_SIZE;
    double wide = Math.floor((getWidth() - left) / classes);
    double high = Math.floor((getHeight() - HEADING_SIZE) / classes);
    for (int i = 0; i < classes; i++) {
      getChildren().get(i).resizeRelocate(0, HEADING_SIZE + i * high, left, high);
      getChildren().get(classes + i).resizeRelocate(left + i * wide, 0, wide, HEADING_SIZE);
    }
    for (int i = 0; i < classes * classes; i++) {
      Label cell = (Label) getChildren().get(2 * classes + i);
      boolean showText = wide >= MIN_SIZE_FOR_TEXT && high >= MIN_SIZE_FOR_TEXT - 5;
      cell.setContentDisplay(showText ? ContentDisplay.LEFT : ContentDisplay.GRAPHIC_ONLY);
      cell.resizeRelocate(
          left + i % classes * wide,
          HEADING_SIZE + Math.floorDiv(i, classes) * high,
          wide - 1,
          high - 1);
    }
  }
}
