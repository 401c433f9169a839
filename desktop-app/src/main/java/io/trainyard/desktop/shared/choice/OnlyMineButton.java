package io.trainyard.desktop.shared.choice;

import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Nodes;
import javafx.scene.control.ToggleButton;

/** Limits a list to the user's own things. All lists remember the same choice. */
public final class OnlyMineButton extends ToggleButton {
  private static final String VIEW = "onlyMine";

  private final PageContext context;

  public OnlyMineButton(PageContext context, Runnable onChange) {
    super(context.texts().get("people.onlyMine"));
    this.context = context;
    setId("only-mine");
    getStyleClass().add("choice");
    setMinWidth(USE_PREF_SIZE);
    Nodes.setShown(this, false);
    setOnAction(
        event -> {
          context.preferences().remember(VIEW, isSelected());
          onChange.run();
        });
  }

  /** Without other people, the button is neither shown nor selected. */
  public void update(boolean hasPeople) {
    Nodes.setShown(this, hasPeople);
    setSelected(hasPeople && context.preferences().view(VIEW, Boolean.class, false));
  }
}
