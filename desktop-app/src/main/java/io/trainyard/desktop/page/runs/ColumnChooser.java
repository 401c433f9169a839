package io.trainyard.desktop.page.runs;

import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.Point2D;
import javafx.scene.control.Button;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.control.cell.CheckBoxListCell;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.VBox;
import javafx.stage.Popup;
import org.jspecify.annotations.Nullable;

/** A searchable list of all columns that the table can have, each with a check box. */
final class ColumnChooser {
  private static final double WIDTH = 320;

  private final TextField search = new TextField();
  private final ListView<Choice> list = new ListView<>();
  private final Popup popup = new Popup();
  private final Button button;
  private List<Choice> all = List.of();

  /** A column, which changes as soon as {@code shown} does. */
  record Choice(String title, BooleanProperty shown) {
    static Choice of(String title, boolean shown, Consumer<Boolean> onChange) {
      BooleanProperty property = new SimpleBooleanProperty(shown);
      property.addListener((o, before, now) -> onChange.accept(now));
      return new Choice(title, property);
    }

    @Override
    public String toString() {
      return title;
    }
  }

  ColumnChooser(Translations texts, Supplier<List<Choice>> choices) {
    button = Buttons.withId("runs-columns", texts.get("runs.columns"), () -> open(choices.get()));
    button.setMinWidth(Button.USE_PREF_SIZE);
    search.setPromptText(texts.get("runs.columns.search"));
    search.setAccessibleText(texts.get("runs.columns.search"));
    search.textProperty().addListener((o, before, now) -> fill());
    search.setOnAction(event -> toggle(list.getItems().stream().findFirst().orElse(null)));
    list.setAccessibleText(texts.get("runs.columns"));
    list.setCellFactory(CheckBoxListCell.forListView(Choice::shown));
    list.setPlaceholder(LabelFactory.muted(texts.get("runs.columns.none")));
    list.setPrefSize(WIDTH, 360);
    list.setFixedCellSize(30);
    list.setOnKeyPressed(event -> {
      if (event.getCode() == KeyCode.SPACE || event.getCode() == KeyCode.ENTER) {
        toggle(list.getSelectionModel().getSelectedItem());
      } else if (event.getCode() == KeyCode.ESCAPE) {
        popup.hide();
      }
    });
    VBox card = new VBox(search, list);
    card.getStyleClass().add("card");
    popup.getContent().add(card);
    popup.setAutoHide(true);
    popup.setAnchorLocation(Popup.AnchorLocation.CONTENT_TOP_RIGHT);
  }

  Button button() {
    return button;
  }

  private void open(List<Choice> choices) {
    all = choices;
    search.clear();
    fill();
    Point2D corner = button.localToScreen(button.getWidth(), button.getHeight());
    popup.show(button, corner.getX(), corner.getY());
    search.requestFocus();
  }

  private void fill() {
    List<String> words = List.of(search.getText().toLowerCase(Locale.ROOT).split("[ _-]", -1));
    list.getItems()
        .setAll(
            all.stream()
                .filter(choice ->
                    words.stream().allMatch(choice.title().toLowerCase(Locale.ROOT)::contains))
                .toList());
  }

  private static void toggle(@Nullable Choice choice) {
    if (choice != null) {
      choice.shown().set(!choice.shown().get());
    }
  }
}
