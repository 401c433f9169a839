package io.trainyard.desktop.shared.explain;

import io.trainyard.contract.model.Explanation;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Background;
import javafx.scene.layout.BackgroundFill;
import javafx.scene.layout.CornerRadii;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import javafx.scene.paint.Color;

/** Draws an explanation: the heat map or the words, and a sentence that says what they mean. */
record ExplanationViews(Translations texts) {
  private static final double MAX_OPACITY = 0.72;

  Node of(Explanation explanation) {
    Explanation.HeatMap map = explanation.picture();
    DoubleFunction<Color> tint = tint(explanation);
    Label meaning = LabelFactory.wrapped(meaning(explanation), "note-text");
    meaning.setId("explanation-meaning");
    if (map == null) {
      VBox lines = new VBox(10, meaning);
      explanation.texts().forEach(text -> lines.getChildren().add(words(text, tint)));
      return Nodes.scrolling(lines);
    }
    HeatMapView view = new HeatMapView(map, tint);
    view.setAccessibleText(meaning.getText());
    return new VBox(
        8, view, meaning, LabelFactory.wrapped(texts.get("explain.picture.input"), "caption"));
  }

  /** The strongest part gets the full colour, unless that would only magnify noise. */
  private static DoubleFunction<Color> tint(Explanation explanation) {
    Explanation.HeatMap map = explanation.picture();
    Stream<Double> effects =
        map == null
            ? explanation.texts().stream()
                .flatMap(text -> text.words().stream())
                .map(Explanation.Word::effect)
            : map.effects().stream().flatMap(List::stream);
    double strongest = effects.mapToDouble(Math::abs).max().orElse(0);
    double scale = explanation.flat() || strongest == 0 ? 0 : MAX_OPACITY / strongest;
    return effect -> Paintings.ofSign(effect).deriveColor(0, 1, 1, scale * Math.abs(effect));
  }

  private static Node words(Explanation.Text text, DoubleFunction<Color> tint) {
    FlowPane words = new FlowPane(1, 3);
    for (Explanation.Word word : text.words()) {
      Label label = new Label(word.text().strip());
      label.setPadding(new Insets(1, 3, 1, 3));
      label.setBackground(
          new Background(new BackgroundFill(tint.apply(word.effect()), new CornerRadii(3), null)));
      words.getChildren().add(label);
    }
    return new VBox(4, LabelFactory.caption(text.column()), words);
  }

  private String meaning(Explanation explanation) {
    String key = explanation.picture() == null ? "explain.words." : "explain.picture.";
    String label = explanation.label();
    DoubleFunction<String> format =
        label == null ? texts.formats()::amount : texts.formats()::percent;
    if (explanation.step() < explanation.steps()) {
      return texts.get(key + "working");
    } else if (explanation.flat()) {
      return texts.get(key + "flat");
    }
    String value = format.apply(explanation.value());
    String without = format.apply(explanation.valueWithout());
    return (label == null ? texts.get("explain.number") : texts.get("explain.class", label))
        + " "
        + texts.get(key + (value.equals(without) ? "stays" : "changes"), value, without);
  }
}
