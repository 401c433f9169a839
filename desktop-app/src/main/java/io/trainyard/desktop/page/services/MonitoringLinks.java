package io.trainyard.desktop.page.services;

import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.control.Hyperlink;
import javafx.scene.layout.FlowPane;

/** Links to the monitoring pages that respond. */
final class MonitoringLinks extends FlowPane {
  private final Translations texts;
  private final Consumer<String> browser;
  private List<MonitoringPages.MonitoringPage> shown = List.of();

  MonitoringLinks(Translations texts, Consumer<String> browser) {
    super(8, 4);
    this.texts = texts;
    this.browser = browser;
  }

  boolean isEmpty() {
    return shown.isEmpty();
  }

  void show(List<MonitoringPages.MonitoringPage> pages) {
    if (pages.equals(shown)) {
      return;
    }
    shown = pages;
    getChildren().clear();
    if (!pages.isEmpty()) {
      getChildren().add(LabelFactory.caption(texts.get("services.pages")));
    }
    for (MonitoringPages.MonitoringPage page : pages) {
      Hyperlink link = new Hyperlink(page.name());
      link.setOnAction(event -> browser.accept(page.address().toString()));
      link.getStyleClass().add("outward");
      link.setAccessibleHelp(page.address().toString());
      getChildren().add(link);
    }
  }
}
