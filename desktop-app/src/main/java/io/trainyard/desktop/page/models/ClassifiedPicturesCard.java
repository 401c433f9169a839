package io.trainyard.desktop.page.models;

import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.ProgressMeter;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.Observable;
import javafx.collections.transformation.FilteredList;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.controlsfx.control.GridView;
import org.controlsfx.control.PrefixSelectionComboBox;
import org.kordamp.ikonli.material2.Material2AL;

/** The answers of a model for many pictures, the least certain first, with a filter by class. */
final class ClassifiedPicturesCard {
  private final ClassifiedPicturesViewModel viewModel;
  private final Translations texts;
  private final FilteredList<ClassifiedPicture> shown;
  private final ComboBox<String> filter = new PrefixSelectionComboBox<>();
  private final Label summary = LabelFactory.wrapped("", "muted");
  private final TitledCard card;

  /**
   * Creates the card.
   *
   * @param open opens a picture
   * @param close closes this card
   */
  ClassifiedPicturesCard(
      ClassifiedPicturesViewModel viewModel,
      Translations texts,
      Consumer<ClassifiedPicture> open,
      Runnable close) {
    this.viewModel = viewModel;
    this.texts = texts;
    this.shown = new FilteredList<>(viewModel.pictures());
    Thumbnails thumbnails = new Thumbnails();
    GridView<ClassifiedPicture> grid = new GridView<>(shown);
    grid.setCellWidth(ClassifiedPictureCell.WIDTH);
    grid.setCellHeight(ClassifiedPictureCell.HEIGHT);
    grid.setHorizontalCellSpacing(4);
    grid.setVerticalCellSpacing(4);
    grid.setCellFactory(view -> new ClassifiedPictureCell(thumbnails::of, texts, open));
    VBox.setVgrow(grid, Priority.ALWAYS);
    filter.setAccessibleText(texts.get("models.filter"));
    filter.setOnAction(event -> applyFilter());
    Button closeButton = Buttons.icon(Material2AL.CLOSE, texts.get("models.closePictures"), close);
    HBox line = LabelFactory.line(8, filter, summary);
    HBox.setHgrow(summary, Priority.ALWAYS);
    card =
        new TitledCard(texts.get("models.sorted"), progressLine(), line, grid)
            .withAction(closeButton);
    card.getStyleClass().add("sorted-pictures");
    HBox.setHgrow(card, Priority.ALWAYS);
    viewModel.pictures().addListener((Observable change) -> showClasses());
    viewModel.error().addListener((o, before, now) -> showSummary());
    shown.addListener((Observable change) -> showSummary());
    showClasses();
  }

  private Node progressLine() {
    ProgressMeter meter = new ProgressMeter();
    viewModel.progress().addListener((o, before, now) -> meter.show(now.doubleValue()));
    HBox.setHgrow(meter, Priority.ALWAYS);
    Button cancel = Buttons.of(texts.get("shell.cancel"), viewModel::cancel);
    cancel.getStyleClass().add("small");
    HBox line = LabelFactory.line(10, meter, cancel);
    line.visibleProperty().bind(viewModel.running());
    line.managedProperty().bind(line.visibleProperty());
    return line;
  }

  Node node() {
    return card;
  }

  /** Shows the title with the name of the model. */
  void show(ModelRow model) {
    card.note().setText(model.name());
    filter.setValue(texts.get("models.allClasses"));
    applyFilter();
  }

  private void showClasses() {
    String all = texts.get("models.allClasses");
    List<String> classes =
        viewModel.pictures().stream()
            .map(ClassifiedPicture::label)
            .filter(label -> !label.isEmpty())
            .distinct()
            .sorted()
            .toList();
    if (!filter.getItems().contains(all)) {
      filter.getItems().add(all);
      filter.setValue(all);
    }
    // Replacing all items would clear the choice for a moment.
    filter.getItems().removeIf(item -> !item.equals(all) && !classes.contains(item));
    classes.stream()
        .filter(item -> !filter.getItems().contains(item))
        .forEach(filter.getItems()::add);
    showSummary();
  }

  private void applyFilter() {
    String label = filter.getValue();
    boolean all = label == null || label.equals(texts.get("models.allClasses"));
    shown.setPredicate(picture -> all || picture.label().equals(label));
  }

  private void showSummary() {
    String error = viewModel.error().get();
    summary.setText(error.isEmpty() ? texts.get("models.leastCertain", shown.size()) : error);
  }
}
