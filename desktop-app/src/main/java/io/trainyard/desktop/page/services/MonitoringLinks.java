package io.trainyard.desktop.page.services;

import io.trainyard.desktop.cluster.ClusterAddress;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.Translations;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import javafx.scene.control.Hyperlink;
import javafx.scene.layout.FlowPane;

/** Links to Grafana, Prometheus and Kafdrop, if they respond on the host of the master. */
final class MonitoringLinks extends FlowPane {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final List<KnownTool> KNOWN =
      List.of(
          new KnownTool("Grafana", 3000, "/api/health", "database"),
          new KnownTool("Prometheus", 9090, "/-/healthy", "prometheus"),
          new KnownTool("Kafdrop", 9000, "/actuator/health", "status"));

  private final Translations texts;
  private final Consumer<String> browser;
  private List<MonitoringPage> shown = List.of();

  /** A tool's health path needs no password. The marker in its response identifies the tool. */
  private record KnownTool(String name, int port, String path, String marker) {}

  record MonitoringPage(String name, URI address) {}

  MonitoringLinks(Translations texts, Consumer<String> browser) {
    super(8, 4);
    this.texts = texts;
    this.browser = browser;
  }

  boolean isEmpty() {
    return shown.isEmpty();
  }

  void show(List<MonitoringPage> pages) {
    if (pages.equals(shown)) {
      return;
    }
    shown = pages;
    getChildren().clear();
    if (!pages.isEmpty()) {
      getChildren().add(LabelFactory.caption(texts.get("services.pages")));
    }
    for (MonitoringPage page : pages) {
      Hyperlink link = new Hyperlink(page.name());
      link.setOnAction(event -> browser.accept(page.address().toString()));
      link.getStyleClass().add("outward");
      link.setAccessibleHelp(page.address().toString());
      getChildren().add(link);
    }
  }

  /** The API documentation of the master. Does not block. */
  static MonitoringPage rest(ClusterAddress cluster) {
    return new MonitoringPage("REST", cluster.nodes().get(0).resolve("/docs"));
  }

  /** The API documentation of the master, then the pages that respond. Blocks. */
  static List<MonitoringPage> find(ClusterAddress cluster) throws InterruptedException {
    URI master = cluster.nodes().get(0);
    List<MonitoringPage> pages = new ArrayList<>(List.of(rest(cluster)));
    HttpClient http = HttpClient.newBuilder().connectTimeout(TIMEOUT).build();
    for (KnownTool knownTool : KNOWN) {
      URI root = URI.create("http://" + master.getHost() + ":" + knownTool.port() + "/");
      if (responds(http, root.resolve(knownTool.path()), knownTool.marker())) {
        pages.add(new MonitoringPage(knownTool.name(), root));
      }
    }
    return pages;
  }

  private static boolean responds(HttpClient http, URI address, String marker)
      throws InterruptedException {
    try {
      HttpResponse<String> answer =
          http.send(
              HttpRequest.newBuilder(address).timeout(TIMEOUT).build(),
              HttpResponse.BodyHandlers.ofString());
      return answer.statusCode() == 200 && answer.body().toLowerCase(Locale.ROOT).contains(marker);
    } catch (IOException e) {
      // Not running.
      return false;
    }
  }
}
