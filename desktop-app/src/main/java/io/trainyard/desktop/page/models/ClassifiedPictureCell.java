package io.trainyard.desktop.page.models;

import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.desktop.control.ClickableNode;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.controlsfx.control.GridCell;
import org.jspecify.annotations.Nullable;

/** A thumbnail with the most probable class and the next one. */
final class ClassifiedPictureCell extends GridCell<ClassifiedPicture> {
  static final double WIDTH = 96;
  static final double HEIGHT = 128;
  static final double PICTURE_SIZE = 76;

  private final Function<Path, Image> thumbnails;
  private final Translations texts;
  private final LocalFormats formats;
  private final ImageView picture = new ImageView();
  private final Label type = LabelFactory.caption("");
  private final Label best = LabelFactory.of("", "strong");
  private final Label next = LabelFactory.caption("");
  private final VBox box;

  /**
   * Creates the cell.
   *
   * @param thumbnails loads thumbnails in the background
   * @param open opens the picture that the user selects
   */
  ClassifiedPictureCell(
      Function<Path, Image> thumbnails, Translations texts, Consumer<ClassifiedPicture> open) {
    this.thumbnails = thumbnails;
    this.texts = texts;
    this.formats = texts.formats();
    picture.setPreserveRatio(true);
    picture.setFitWidth(PICTURE_SIZE);
    picture.setFitHeight(PICTURE_SIZE);
    StackPane frame = new StackPane(type, picture);
    frame.getStyleClass().add("thumbnail");
    frame.setMinSize(PICTURE_SIZE + 4, PICTURE_SIZE + 4);
    frame.setMaxSize(PICTURE_SIZE + 4, PICTURE_SIZE + 4);
    box = new VBox(2, frame, best, next);
    box.setAlignment(Pos.TOP_CENTER);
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
  protected void updateItem(@Nullable ClassifiedPicture item, boolean empty) {
    super.updateItem(item, empty);
    if (item == null || empty) {
      setGraphic(null);
      return;
    }
    String fileName = String.valueOf(item.file().getFileName());
    // Visible only if JavaFX cannot show the format.
    type.setText(fileName.substring(fileName.lastIndexOf('.') + 1));
    picture.setImage(thumbnails.apply(item.file()));
    String error = item.error();
    best.setText(error != null ? "?" : answer(item));
    next.setText(item.unfamiliar() ? texts.get("models.unfamiliar.short") : alternative(item));
    next.getStyleClass().remove("warning-text");
    if (item.unfamiliar()) {
      next.getStyleClass().add("warning-text");
    }
    String description =
        fileName + ": " + (error != null ? error : best.getText() + ", " + next.getText());
    box.setAccessibleText(description);
    Tooltip.install(box, new Tooltip(description));
    setGraphic(box);
  }

  private String answer(ClassifiedPicture item) {
    PredictedNumber number = item.number();
    return number == null ? text(item.classes().get(0)) : formats.amount(number.value());
  }

  /** The range of a number, or the next class. */
  private String alternative(ClassifiedPicture item) {
    PredictedNumber number = item.number();
    if (number != null) {
      return texts.get(
          "models.between", formats.amount(number.low()), formats.amount(number.high()));
    }
    return item.classes().size() > 1 ? text(item.classes().get(1)) : "";
  }

  private String text(ClassProbability one) {
    return one.label() + " · " + formats.percent(one.probability());
  }
}
