package io.trainyard.desktop.control;

import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;

/** Tabs in the header of a card; one is always selected. */
public final class CardTabs extends HBox {
  private final ToggleGroup group = new ToggleGroup();

  public CardTabs() {
    getStyleClass().add("card-tabs");
    group
        .selectedToggleProperty()
        .addListener((property, before, now) -> {
          if (now == null && before != null) {
            group.selectToggle(before);
          }
        });
  }

  /** Adds a tab whose action runs each time it is selected. */
  public ToggleButton add(String title, Runnable onSelect) {
    ToggleButton button = new ToggleButton(title);
    button.setToggleGroup(group);
    button.getStyleClass().add("card-tab");
    button.setMinWidth(USE_PREF_SIZE);
    button
        .selectedProperty()
        .addListener((property, before, now) -> {
          if (now) {
            onSelect.run();
          }
        });
    getChildren().add(button);
    return button;
  }

  public void select(int index) {
    group.selectToggle(group.getToggles().get(index));
  }
}
