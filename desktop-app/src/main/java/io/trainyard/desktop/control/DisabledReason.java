package io.trainyard.desktop.control;

import javafx.scene.control.ButtonBase;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.StackPane;

/** A button with a tooltip that says why it is disabled, which a disabled node cannot show. */
public final class DisabledReason extends StackPane {
  private final ButtonBase button;
  private final Tooltip tooltip = new Tooltip();

  public DisabledReason(ButtonBase button) {
    super(button);
    this.button = button;
    setMinWidth(USE_PREF_SIZE);
  }

  /** Disables the button for this reason, or enables it if the reason is empty. */
  public void show(String reason) {
    if (reason.equals(tooltip.getText())) {
      return;
    }
    button.setDisable(!reason.isEmpty());
    button.setAccessibleHelp(reason);
    tooltip.setText(reason);
    Tooltip.uninstall(this, tooltip);
    if (!reason.isEmpty()) {
      Tooltip.install(this, tooltip);
    }
  }
}
