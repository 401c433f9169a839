package io.trainyard.desktop.shared.change;

import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** Draws an item as a tile, as the cells of a row, or large. */
record ItemViews(Translations texts) {
  static final double TILE_WIDTH = 142;
  static final double TILE_HEIGHT = 200;
  private static final double PICTURE = 128;
  private static final double LARGE = 448;
  private static final int MAX_COLUMNS = 40;
  private static final int LETTERS_OF_LINE = 50;
  private static final double LETTER_WIDTH = 7.4;

  record Column(String title, double width, Function<ListedItem, Node> content) {}

  Column tile() {
    return new Column("", TILE_WIDTH, this::tileOf);
  }

  private Node tileOf(ListedItem item) {
    Label name = LabelFactory.caption(item.name());
    // Names differ at their ends.
    name.setTextOverrun(OverrunStyle.LEADING_ELLIPSIS);
    Label label =
        item.review().subject().stored()
            ? LabelFactory.strong(label(item))
            : LabelFactory.caption(item.remark());
    return new VBox(
        1, framed(item, PICTURE), label, name, new DecisionLine(item, /* withAnswer= */ true));
  }

  private static Node framed(ListedItem item, double side) {
    StackPane frame =
        new StackPane(
            item.drawing().stream().map(drawing -> drawing.apply(side)).toArray(Node[]::new));
    frame.setMinSize(side, side);
    frame.setMaxSize(side, side);
    frame.getStyleClass().add("assessed-picture");
    return frame;
  }

  private String label(ListedItem item) {
    String label =
        item.review().subject().stored()
            ? new ChangeTexts(texts).label(item.review().shownLabel())
            : "";
    return item.doubtful() ? texts.get("change.items.doubted", label) : label;
  }

  /** Returns the height of a row, which has three lines if the items have long texts. */
  static double rowHeight(List<ListedItem> some) {
    return some.stream()
            .flatMap(item -> item.cells().values().stream())
            .anyMatch(cell -> cell.length() > LETTERS_OF_LINE)
        ? 60
        : 30;
  }

  /** The texts, the label, the answer and the other cells, as wide as these items need them. */
  List<Column> columns(List<ListedItem> some, boolean answered) {
    List<String> names =
        some.stream()
            .flatMap(item -> item.cells().keySet().stream())
            .distinct()
            .limit(MAX_COLUMNS)
            .toList();
    // If several columns repeat the label, it is unknown which of them is the label.
    List<String> repeating =
        names.stream()
            .filter(name -> some.stream().allMatch(item -> repeatsLabel(item, name)))
            .toList();
    Map<Boolean, List<Column>> wide =
        names.stream()
            .filter(name -> !repeating.equals(List.of(name)))
            .map(name -> text(name, item -> item.cells().getOrDefault(name, ""), some))
            .collect(
                Collectors.partitioningBy(
                    column -> column.width() > LETTER_WIDTH * LETTERS_OF_LINE));
    List<Column> all = new ArrayList<>(wide.getOrDefault(true, List.of()));
    if (some.stream().anyMatch(item -> item.review().subject().stored())) {
      all.add(text(texts.get("result.item.label"), this::label, some));
    }
    if (answered || some.stream().anyMatch(item -> !item.remark().isEmpty())) {
      all.add(text(texts.get("result.item.answer"), ListedItem::remark, some));
    }
    all.add(
        new Column(
            texts.get("change.rightLabel"),
            190,
            item -> new DecisionLine(item, /* withAnswer= */ false)));
    all.addAll(wide.getOrDefault(false, List.of()));
    all.add(text(texts.get("result.item.place"), ListedItem::name, some));
    return all;
  }

  private static boolean repeatsLabel(ListedItem item, String column) {
    return Objects.equals(item.cells().get(column), item.review().label());
  }

  private static Column text(
      String title, Function<ListedItem, String> text, List<ListedItem> some) {
    int letters =
        some.stream().map(text).mapToInt(String::length).filter(n -> n > 0).max().orElse(16);
    double width = 30 + LETTER_WIDTH * Math.min(LETTERS_OF_LINE, Math.max(title.length(), letters));
    Function<ListedItem, Node> content =
        item -> {
          Label cell = new Label(text.apply(item).replaceAll("\\s+", " "));
          cell.setWrapText(letters > LETTERS_OF_LINE);
          cell.setMaxHeight(rowHeight(some) - 4);
          return cell;
        };
    return new Column(title, width, content);
  }

  /** The whole item, with the model's answer. An explanation takes the place of a picture. */
  Node large(ListedItem item, Optional<Region> explanation) {
    VBox facts = new VBox(8);
    if (item.review().subject().stored()) {
      facts
          .getChildren()
          .add(LabelFactory.wrapped(texts.get("result.item.labelled", label(item)), "strong"));
    }
    String answer =
        item.remark().isEmpty()
            ? texts.get("change.items.noAnswer")
            : texts.get("result.item.answered", item.remark());
    facts
        .getChildren()
        .addAll(
            LabelFactory.wrapped(answer, "note-text"),
            new DecisionLine(item, /* withAnswer= */ false));
    if (!item.similar().isEmpty()) {
      facts.getChildren().add(new SimilarPicturesRow(texts, item.similar()));
    }
    explanation.filter(any -> item.drawing().isEmpty()).ifPresent(facts.getChildren()::add);
    item.cells()
        .forEach((name, cell) ->
            facts
                .getChildren()
                .add(new VBox(LabelFactory.caption(name), LabelFactory.wrapped(cell))));
    ScrollPane scroll = Nodes.scrolling(facts);
    scroll.setPrefHeight(LARGE);
    scroll.setMinWidth(item.drawing().isPresent() ? LARGE / 2 : 1.5 * LARGE);
    scroll.setMaxWidth(scroll.getMinWidth());
    if (item.drawing().isEmpty()) {
      return scroll;
    }
    StackPane picture =
        new StackPane(explanation.isPresent() ? explanation.get() : framed(item, LARGE));
    picture.setMinSize(LARGE, LARGE);
    picture.setPrefSize(LARGE, LARGE);
    return new HBox(16, picture, scroll);
  }
}
