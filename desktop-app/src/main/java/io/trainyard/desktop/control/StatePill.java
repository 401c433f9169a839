package io.trainyard.desktop.control;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;

/** A coloured dot and the name of a state; a tooltip can explain it. */
public final class StatePill extends Label {
  private static final Map<StatusTone, PseudoClass> TONES =
      Stream.of(StatusTone.values())
          .collect(
              Collectors.toUnmodifiableMap(
                  tone -> tone, tone -> PseudoClass.getPseudoClass(tone.style())));

  public StatePill() {
    getStyleClass().add("pill");
    Region dot = new Region();
    dot.getStyleClass().add("pill-dot");
    setGraphic(dot);
    setMinWidth(USE_PREF_SIZE);
  }

  public StatePill(StatusTone tone, String state) {
    this();
    show(tone, state);
  }

  public static StatePill of(Translations texts, RunView run) {
    StatePill pill = new StatePill();
    pill.show(texts, run);
    return pill;
  }

  public void show(Translations texts, RunView run) {
    show(StatusTone.of(run), new RunTexts(texts).state(run));
    explain(ReasonTexts.of(texts, run));
  }

  /** Sets the sentence that the tooltip shows. */
  public void explain(String reason) {
    if (getTooltip() == null) {
      setTooltip(new Tooltip());
    }
    getTooltip().setText(reason);
    setAccessibleText(getText() + ". " + reason);
  }

  public void show(StatusTone tone, String state) {
    setText(state);
    // Not a style class: after each change of those, JavaFX matches all styles again.
    TONES.forEach((other, style) -> pseudoClassStateChanged(style, other == tone));
  }
}
