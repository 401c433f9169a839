package io.trainyard.desktop.shared.model;

import io.trainyard.desktop.control.ClickableNode;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.text.Font;
import org.controlsfx.control.GridCell;
import org.jspecify.annotations.Nullable;

/** A thumbnail, and beside it the answer, the next class or a warning, and the file name. */
final class ClassifiedFileCell extends GridCell<ClassifiedFile> {
  static final double HEIGHT = 90;
  static final double PICTURE_SIZE = 76;

  /** The width of the frame, the gap and the padding together. */
  private static final double AROUND_PICTURE = 28;

  /** A longer caption takes two lines. */
  private static final double MAX_CAPTION_WIDTH = 360;

  /** Measuring is slow, so only the longest captions of this many files are measured. */
  private static final int MEASURED = 500;

  private static final int LONGEST = 20;

  private final Function<Path, ObservableValue<Image>> thumbnails;
  private final Translations texts;

  private final ImageView picture = new ImageView();
  private final Label type = LabelFactory.caption("");
  private final Label best = LabelFactory.of("", "strong");
  private final Label next = LabelFactory.caption("");
  private final Label file = LabelFactory.caption("");
  private final HBox box;

  ClassifiedFileCell(
      Function<Path, ObservableValue<Image>> thumbnails,
      Translations texts,
      Consumer<ClassifiedFile> open) {
    this.thumbnails = thumbnails;
    this.texts = texts;

    picture.setPreserveRatio(true);
    picture.setFitWidth(PICTURE_SIZE);
    picture.setFitHeight(PICTURE_SIZE);
    StackPane frame = new StackPane(type, picture);
    frame.getStyleClass().add("thumbnail");
    frame.setMinSize(PICTURE_SIZE + 4, PICTURE_SIZE + 4);
    frame.setMaxSize(PICTURE_SIZE + 4, PICTURE_SIZE + 4);
    List.of(best, next, file).forEach(label -> label.setWrapText(true));
    VBox captions = new VBox(1, best, next, file);
    captions.setAlignment(Pos.CENTER_LEFT);
    box = new HBox(10, frame, captions);
    box.prefWidthProperty().bind(widthProperty());
    box.setMaxHeight(HEIGHT);
    box.getStyleClass().add("picture-cell");
    ClickableNode.makeClickable(
        box,
        "",
        () -> {
          if (getItem() != null) {
            open.accept(getItem());
          }
        });
  }

  @Override
  protected void updateItem(@Nullable ClassifiedFile item, boolean empty) {
    super.updateItem(item, empty);
    if (item == null || empty) {
      setGraphic(null);
      return;
    }
    String fileName = String.valueOf(item.file().getFileName());
    // Visible only if this computer cannot show the format.
    type.setText(fileName.substring(fileName.lastIndexOf('.') + 1));
    picture.imageProperty().bind(thumbnails.apply(item.file()));
    best.setText(item.caption(texts));
    next.setText(item.detail(texts));
    file.setText(fileName);
    Nodes.mark(next, "warning-text", item.isUnfamiliar() || item.error() != null);
    box.setAccessibleText(fileName + ": " + best.getText() + ", " + next.getText());
    setGraphic(box);
  }

  /** The width in which the captions of all these pictures fit. */
  static double widthFor(List<ClassifiedFile> pictures, Translations texts) {
    Font font = Font.font("Inter SemiBold", 12);
    double widest =
        pictures.stream()
            .limit(MEASURED)
            .flatMap(picture -> captions(picture, texts))
            .sorted(Comparator.comparingInt(String::length).reversed())
            .limit(LONGEST)
            .mapToDouble(caption -> LabelFactory.width(caption, font))
            .max()
            .orElse(0);
    return PICTURE_SIZE + AROUND_PICTURE + Math.min(MAX_CAPTION_WIDTH, widest);
  }

  /** An error is a sentence, which may take several lines. */
  private static Stream<String> captions(ClassifiedFile item, Translations texts) {
    String second = item.detail(texts);
    return Stream.of(
        item.caption(texts),
        item.error() == null ? second : second.substring(0, second.length() / 2),
        String.valueOf(item.file().getFileName()));
  }
}
