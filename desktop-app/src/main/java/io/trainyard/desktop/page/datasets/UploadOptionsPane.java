package io.trainyard.desktop.page.datasets;

import io.trainyard.client.NewDataset;
import io.trainyard.client.NewDataset.Content;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.PictureSizes;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.collections.ObservableList;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2AL;

/**
 * Options for the next upload: name, class column, header row, recordings, image size, colours and
 * test set. Collapsed by default.
 */
final class UploadOptionsPane extends VBox {
  private final Translations texts;
  private final DatasetNameField name;
  private final TestSetFileButton testSet;
  private final ToggleButton expand = new ToggleButton();
  private final TextField label = new TextField();
  private final List<CheckBox> labelKinds;
  private final CheckBox merge;
  private final CheckBox noHeader;
  private final TextField encoding = new TextField();
  private final TextField size = new TextField();
  private final CheckBox grey;
  private final CheckBox series;
  private final CheckBox pictures;
  private final Map<String, TextField> seriesFields = new LinkedHashMap<>();
  private final VBox fields = new VBox(6);

  /** {@code upload} receives the files as soon as they have a name. */
  UploadOptionsPane(Translations texts, Consumer<List<Path>> upload) {
    this.texts = texts;
    this.name = new DatasetNameField(texts, upload);
    this.testSet = new TestSetFileButton(texts);
    expand.setText(texts.get("datasets.reading"));
    expand.getStyleClass().add("options-toggle");
    expand.setMaxWidth(Double.MAX_VALUE);
    FontIcon arrow = new FontIcon(Material2AL.EXPAND_MORE);
    expand.setGraphic(arrow);
    expand
        .selectedProperty()
        .addListener((o, before, open) ->
            arrow.setIconCode(open ? Material2AL.EXPAND_LESS : Material2AL.EXPAND_MORE));
    labelKinds = Stream.of("classes", "number", "tags", "boxes").map(this::option).toList();
    series = option("series");
    series.setId("as-series");
    pictures = option("pictures");
    pictures.setId("as-pictures");
    exclude(labelKinds);
    exclude(List.of(series, pictures));
    merge = option("merge");
    noHeader = option("noHeader");
    encoding.setId("encoding");
    size.setId("picture-size");
    grey = option("grey");
    ObservableList<Node> parts = fields.getChildren();
    parts.addAll(label("name", name.field()), name.field(), name.button());
    parts.addAll(label("label", label), label);
    parts.addAll(labelKinds);
    parts.addAll(merge, noHeader, label("encoding", encoding), encoding);
    parts.addAll(series, seriesOptions());
    parts.addAll(pictures, label("size", size), size, grey, testSet.node());
    fields.getStyleClass().add("options-fields");
    Nodes.showWhile(fields, expand.selectedProperty());
    getChildren().addAll(expand, fields);
  }

  private CheckBox option(String key) {
    CheckBox box = new CheckBox(texts.get("datasets.reading." + key));
    box.setUserData(key);
    box.setWrapText(true);
    box.setMinHeight(USE_PREF_SIZE);
    return box;
  }

  private static void exclude(List<CheckBox> choices) {
    for (CheckBox box : choices) {
      box.setOnAction(event ->
          choices.stream()
              .filter(other -> !other.equals(box))
              .forEach(other -> other.setSelected(false)));
    }
  }

  private Node seriesOptions() {

    VBox options = new VBox(6);
    VBox columns = new VBox(6);
    for (String key : List.of("idColumn", "timeColumn", "window", "stride")) {
      TextField field = new TextField();
      field.setId("series-" + key);
      seriesFields.put(key, field);
      (isColumn(key) ? columns : options).getChildren().addAll(label(key, field), field);
    }
    Nodes.showWhile(options, series.selectedProperty());
    return new VBox(6, columns, options);
  }

  /** Forecasts need these too, so they do not depend on the box for recordings. */
  private static boolean isColumn(String key) {
    return key.endsWith("Column");
  }

  private Label label(String key, TextField field) {
    Label name = LabelFactory.wrapped(texts.get("datasets.reading." + key), "field-label");
    name.setLabelFor(field);
    field.setAccessibleText(name.getText());
    field.setPromptText(texts.get("datasets.reading." + key + "Prompt"));
    return name;
  }

  /** Uploads files, or asks for a name first if they have none. */
  void offer(List<Path> files) {
    if (name.holdIfUnnamed(files)) {
      expand.setSelected(true);
      name.field().requestFocus();
      name.field().selectAll();
    }
  }

  /**
   * Adds name and options to a dataset. Applies table options to tables only, image options to
   * images only.
   *
   * @throws io.trainyard.contract.error.TrainyardException INVALID_REQUEST naming the field
   */
  NewDataset applyTo(NewDataset dataset) {
    Map<String, String> values = new LinkedHashMap<>();
    if (dataset.content() instanceof Content.Table
        || dataset.content() instanceof Content.Pictures) {
      putSelected(values, "predict", labelKinds);
      putIfPresent(values, "label", label.getText());
      putIfPresent(values, "encoding", encoding.getText());
      putIfPresent(values, "mergeClasses", merge.isSelected() ? "true" : "");
      putSelected(values, "as", List.of(series, pictures));
      boolean table = dataset.content() instanceof Content.Table;
      seriesFields.forEach((key, field) ->
          putIfPresent(
              values, key, series.isSelected() || (table && isColumn(key)) ? field.getText() : ""));
    }
    if (dataset.content() instanceof Content.Table) {

      putIfPresent(values, "header", noHeader.isSelected() ? "false" : "");
    }
    if (dataset.content() instanceof Content.Pictures || "pictures".equals(values.get("as"))) {
      putIfPresent(values, "resize", PictureSizes.turned(size.getText(), "x"));
      putIfPresent(values, "grey", grey.isSelected() ? "true" : "");
    }
    UploadOptions options = UploadOptions.of(values);
    return new NewDataset(name.nameFor(dataset), testSet.addTo(dataset.content()), options);
  }

  private static void putIfPresent(Map<String, String> fields, String name, String value) {
    if (!value.isBlank()) {
      fields.put(name, value.strip());
    }
  }

  /** Sets a field to the key of the selected option, if there is one. */
  private static void putSelected(Map<String, String> fields, String name, List<CheckBox> options) {
    options.stream()
        .filter(CheckBox::isSelected)
        .findFirst()
        .ifPresent(box -> fields.put(name, (String) box.getUserData()));
  }
}
