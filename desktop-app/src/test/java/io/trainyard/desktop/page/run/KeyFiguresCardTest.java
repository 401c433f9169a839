package io.trainyard.desktop.page.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.CutOffTexts;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.run.RunKeyFigures.KeyFigure;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import java.util.List;
import javafx.scene.Scene;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class KeyFiguresCardTest {
  /** Of the page in the smallest window, without its margins. */
  private static final double WIDTH = 766;

  @BeforeAll
  static void toolkit() throws Exception {
    WindowThread.start();
    WindowThread.get(() -> {
      StyleSheets.loadFonts();
      return true;
    });
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void showsLongFiguresCompletelyInASmallWindow(Language language) throws Exception {
    Translations texts = new Translations(language);
    List<KeyFigure> first =
        List.of(
            figure(texts, "epoch", texts.get("run.figure.of", 300, 400), "stoppedEarly"),
            figure(texts, "loss", "0,123", "noEpoch"),
            new KeyFigure("", "99,94 %", texts.get("run.figure.change", "+0,22 %")),
            new KeyFigure("", "37.883", texts.get("run.figure.workers", 2, "37.883")),
            figure(texts, "remaining", "12 min 34 s", "finishing"),
            figure(texts, "attempt", "2", "noWorker"));
    List<KeyFigure> second =
        List.of(
            figure(texts, "epoch", texts.get("run.figure.of", "1.000", "1.000"), "stoppedEarly"),
            new KeyFigure("", "0,123", texts.get("run.figure.validationLoss", "0,123")),
            new KeyFigure(
                ScoreTexts.usual(texts).get("figure"),
                "99,94 %",
                texts.get("run.figure.firstEpoch")),
            figure(texts, "speed", "–", "noPoint"),
            figure(texts, "remaining", "–", "noEstimate"),
            new KeyFigure("", "2", texts.get("run.figure.lost", 2)));

    assertThat(WindowThread.get(() -> cutOff(first))).isEmpty();
    assertThat(WindowThread.get(() -> cutOff(second))).isEmpty();
  }

  private static KeyFigure figure(Translations texts, String title, String value, String caption) {
    return new KeyFigure(
        texts.get("run.figure." + title), value, texts.get("run.figure." + caption));
  }

  private static List<String> cutOff(List<KeyFigure> figures) {
    KeyFiguresCard card = new KeyFiguresCard();
    card.getStylesheets().add(StyleSheets.sheet("page/run/run.css"));
    StackPane root = new StackPane(card);
    StyleSheets.apply(new Scene(root, WIDTH, 100), Theme.LIGHT);
    card.show(figures);
    // The first layout tells the card its width.
    for (int i = 0; i < 2; i++) {
      root.applyCss();
      root.layout();
    }
    return CutOffTexts.in(card);
  }
}
