package io.trainyard.desktop.shared.dataset;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.kind.TileLine;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.kind.boxes.BoxGallery;
import io.trainyard.desktop.kind.boxes.BoxedPicture;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/**
 * Sample items as the user knows them: pictures and recordings by class, or the rows of a table.
 */
final class DatasetSamplesView extends VBox {
  private static final double NAME_WIDTH = 110;
  private static final double GAP = 6;
  private static final int MAX_IN_CLASS = 10;
  private static final int MAX_WITH_BOXES = 12;

  private final Translations texts;
  private List<ItemSample> withBoxes = List.of();

  DatasetSamplesView(Translations texts) {
    super(8);
    this.texts = texts;
  }

  /** Takes the name of the label column, the classes to group by, and the names of all classes. */
  void show(
      List<String> columns,
      List<ItemSample> samples,
      String label,
      List<ClassCount> classes,
      List<String> names) {
    if (samples.stream().anyMatch(sample -> sample.boxes() != null)) {
      showBoxes(samples, names);
    } else if (!KindViews.areDrawn(samples)) {
      getChildren().setAll(SampleRows.of(columns, samples, label));
    } else if (classes.isEmpty()) {
      FlowPane tiles = new FlowPane(GAP, GAP);
      samples.forEach(sample ->
          tiles.getChildren().add(new VBox(tile(sample), LabelFactory.caption(caption(sample)))));
      getChildren().setAll(tiles);
    } else {
      Map<String, List<ItemSample>> byClass =
          samples.stream().collect(Collectors.groupingBy(ItemSample::label));
      List<ClassCount> shown =
          classes.stream().filter(count -> byClass.containsKey(count.name())).toList();
      getChildren()
          .setAll(
              shown.stream()
                  .map(count -> row(count, byClass.getOrDefault(count.name(), List.of())))
                  .toList());
      showOthers(classes.stream().filter(count -> !byClass.containsKey(count.name())).toList());
    }
  }

  private void showBoxes(List<ItemSample> samples, List<String> classes) {
    // The page shows its dataset again every few seconds, which must not take the focus away.
    if (samples.equals(withBoxes)
        && !getChildren().isEmpty()
        && getChildren().get(0) instanceof BoxGallery) {
      return;
    }
    withBoxes = samples;
    List<BoxedPicture> pictures =
        samples.stream()
            .flatMap(sample -> BoxedPicture.of(sample, classes).stream())
            .limit(MAX_WITH_BOXES)
            .toList();
    getChildren().setAll(pictures.isEmpty() ? List.of() : List.of(new BoxGallery(pictures, texts)));
  }

  /** A number, or a line for each tag, so that the tiles keep their width. */
  private String caption(ItemSample sample) {
    return sample.label().isEmpty()
        ? texts.get("result.item.noTags")
        : sample.label().replace(TagLabel.JOINER, "\n");
  }

  void clear() {
    getChildren().clear();
  }

  private void showOthers(List<ClassCount> classes) {
    if (!classes.isEmpty()) {
      String names =
          classes.stream()
              .map(count -> count.name() + " (" + texts.formats().integer(count.items()) + ")")
              .collect(Collectors.joining(", "));
      getChildren().add(LabelFactory.wrapped(texts.get("datasets.otherClasses", names), "muted"));
    }
  }

  private Node row(ClassCount count, List<ItemSample> samples) {
    VBox name =
        new VBox(
            2,
            LabelFactory.wrapped(count.name(), "strong"),
            LabelFactory.caption(texts.get("datasets.items", count.items())));
    name.setMinWidth(NAME_WIDTH);
    name.setMaxWidth(NAME_WIDTH);
    name.setAlignment(Pos.CENTER_LEFT);
    Node tiles =
        new TileLine(samples.stream().limit(MAX_IN_CLASS).map(this::tile).toArray(Node[]::new));
    HBox.setHgrow(tiles, Priority.ALWAYS);
    return LabelFactory.line(12, name, tiles);
  }

  private Node tile(ItemSample sample) {
    return KindViews.drawing(sample).map(drawing -> drawing.tile(texts)).orElseGet(Region::new);
  }
}
