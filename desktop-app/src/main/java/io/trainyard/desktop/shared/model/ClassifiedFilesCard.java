package io.trainyard.desktop.shared.model;

import io.trainyard.contract.internal.label.CocoFile;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ProgressMeter;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import javafx.beans.Observable;
import javafx.beans.binding.Bindings;
import javafx.collections.transformation.FilteredList;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.controlsfx.control.GridView;
import org.controlsfx.control.PrefixSelectionComboBox;
import org.kordamp.ikonli.material2.Material2AL;
import org.kordamp.ikonli.material2.Material2MZ;

/** The answers of a model for many pictures, the least certain first, with a filter by class. */
final class ClassifiedFilesCard extends TitledCard {
  private static final double GAP = 2;
  private static final double SCROLL_BAR_WIDTH = 20;

  private final ClassifiedFilesViewModel viewModel;
  private final Translations texts;
  private final FilteredList<ClassifiedFile> shown;
  private final ComboBox<String> filter = new PrefixSelectionComboBox<>();
  private final Label summary = LabelFactory.wrapped("", "muted");
  private final GridView<ClassifiedFile> grid;
  private final Button saveCoco;
  private boolean ofPictures;
  private LabelType label = ModelDetails.UNKNOWN.label();

  ClassifiedFilesCard(
      ClassifiedFilesViewModel viewModel,
      PageContext context,
      Consumer<Path> open,
      Runnable close) {
    super(context.texts().get("models.file.answers"));
    this.viewModel = viewModel;
    this.texts = context.texts();
    this.shown = new FilteredList<>(viewModel.pictures());
    Thumbnails thumbnails = new Thumbnails(context.tasks());
    this.grid = new GridView<>(shown);
    grid.widthProperty().addListener((o, before, now) -> fitCells());
    grid.setCellHeight(ClassifiedFileCell.HEIGHT);
    grid.setHorizontalCellSpacing(GAP);
    grid.setVerticalCellSpacing(GAP);
    grid.setCellFactory(view ->
        new ClassifiedFileCell(
            thumbnails::of,
            texts,
            picture -> {
              if (ofPictures) {
                open.accept(picture.file());
              }
            }));
    VBox.setVgrow(grid, Priority.ALWAYS);
    filter.setAccessibleText(texts.get("models.filter"));
    filter.setOnAction(event -> applyFilter());
    Button closeButton = Buttons.icon(Material2AL.CLOSE, texts.get("models.file.close"), close);
    HBox line = LabelFactory.line(8, filter, summary);
    HBox.setHgrow(summary, Priority.ALWAYS);
    getChildren().addAll(progressLine(), line, grid);
    saveCoco = Buttons.small(texts.get("models.file.saveCoco"), () -> saveCoco(context));
    saveCoco.setTooltip(new Tooltip(texts.get("models.file.saveCoco.hint")));
    withAction(saveCoco).withAction(saveButton(context)).withAction(closeButton);
    getStyleClass().add("file-answers");

    viewModel.pictures().addListener((Observable change) -> showClasses());
    viewModel.error().addListener((o, before, now) -> showSummary());
    viewModel.running().addListener((o, before, now) -> showSummary());
    shown.addListener((Observable change) -> showSummary());
    showClasses();
  }

  private Button saveButton(PageContext context) {
    Button save =
        Buttons.primary(Material2MZ.SAVE_ALT, texts.get("models.file.save"), () -> save(context));
    save.getStyleClass().add("small");
    save.disableProperty().bind(viewModel.running().or(Bindings.isEmpty(viewModel.pictures())));
    return save;
  }

  private void save(PageContext context) {
    String csv = viewModel.csv();
    new AnswerSaving(context)
        .save(this, folder(), destination -> Files.writeString(destination, csv));
  }

  private void saveCoco(PageContext context) {
    List<String> classes = label.names();
    Map<Path, CocoFile.Picture> pictures = viewModel.detected();
    new AnswerSaving(context)
        .saveCoco(
            this,
            CocoFile.commonFolder(pictures.keySet()).orElseGet(this::folder),
            destination -> Files.write(destination, CocoFile.of(classes, pictures)));
  }

  private Path folder() {
    return Objects.requireNonNull(viewModel.pictures().get(0).file().toAbsolutePath().getParent());
  }

  /** Cells share the width of the grid, and each is wide enough for the longest caption. */
  private void fitCells() {
    double room = grid.getWidth() - SCROLL_BAR_WIDTH;
    double needed = ClassifiedFileCell.widthFor(viewModel.pictures(), texts) + 2 * GAP;
    double columns = Math.max(1, Math.floor(room / needed));
    grid.setCellWidth(
        Math.max(ClassifiedFileCell.PICTURE_SIZE, Math.floor(room / columns) - 2 * GAP));
  }

  private Node progressLine() {
    ProgressMeter meter = new ProgressMeter();
    viewModel.progress().addListener((o, before, now) -> meter.show(now.doubleValue()));
    HBox.setHgrow(meter, Priority.ALWAYS);
    Button cancel = Buttons.small(texts.get("shell.cancel"), viewModel::cancel);
    HBox line = LabelFactory.line(10, meter, cancel);
    Nodes.showWhile(line, viewModel.running());
    return line;
  }

  void show(ModelRow model, boolean pictures, LabelType type) {
    label = type;

    ofPictures = pictures;
    note().setText(model.name());
    showClasses();
    filter.setValue(everything());
    applyFilter();
  }

  private void showClasses() {
    String all = everything();
    List<String> classes =
        viewModel.pictures().stream()
            .flatMap(picture -> picture.labels().stream())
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
    filter.setDisable(classes.isEmpty());
    fitCells();
    showSummary();
  }

  private void applyFilter() {
    String chosen = filter.getValue();
    boolean all = chosen == null || chosen.equals(everything());
    shown.setPredicate(picture -> all || picture.labels().contains(chosen));
  }

  private void showSummary() {
    Nodes.setShown(saveCoco, !viewModel.running().get() && !viewModel.detected().isEmpty());
    String error = viewModel.error().get();
    boolean waiting = viewModel.running().get() && viewModel.pictures().isEmpty();
    String count =
        waiting
            ? texts.get("models.asking")
            : LabelPresenters.of(label)
                .summary(texts, shown.stream().map(ClassifiedFile::answer).toList());
    summary.setText(error.isEmpty() ? count : error);
  }

  private String everything() {
    return LabelPresenters.of(label).text(texts, "models.allClasses");
  }
}
