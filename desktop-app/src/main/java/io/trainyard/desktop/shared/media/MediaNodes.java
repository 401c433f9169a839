package io.trainyard.desktop.shared.media;

import io.trainyard.desktop.chart.HistogramPlot;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.EmptyStatePanel;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.TextArea;
import org.kordamp.ikonli.material2.Material2AL;

/** Shows media. It reuses its nodes, so each place that shows media needs its own. */
final class MediaNodes {
  private final Translations texts;
  private final TextArea text = new TextArea();
  private final HistogramPlot histograms;

  /** {@code name} is for screen readers. */
  MediaNodes(PageContext context, ObservableValue<String> name) {
    this.texts = context.texts();
    this.histograms = new HistogramPlot(texts, context.activeTheme());
    text.setId("media-text");
    text.setEditable(false);
    text.setWrapText(true);
    text.accessibleTextProperty().bind(name);
    histograms.accessibleTextProperty().bind(name);
  }

  Node of(MediaContent content) {
    return switch (content) {
      case MediaContent.Pictures(var tiles) ->
          new PictureGrid(tiles, texts.get("script.media.damaged"));
      case MediaContent.Text(String logged) -> {
        text.setText(logged);
        yield text;
      }
      case MediaContent.Histograms(var byStep) -> {
        histograms.show(byStep);
        yield histograms;
      }
      case MediaContent.Failed(Exception failure) ->
          new EmptyStatePanel(
              Material2AL.ERROR_OUTLINE,
              texts.get("script.media.failed"),
              FailureMessage.of(texts, failure).happened());
    };
  }
}
