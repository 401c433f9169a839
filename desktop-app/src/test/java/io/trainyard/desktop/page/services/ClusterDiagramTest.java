package io.trainyard.desktop.page.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.CutOffTexts;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Scene;
import javafx.scene.layout.VBox;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ClusterDiagramTest {
  private static final double WIDTH = 730;

  @BeforeAll
  static void toolkit() throws Exception {
    WindowThread.start();
    WindowThread.get(() -> {
      StyleSheets.loadFonts();
      return true;
    });
  }

  @Test
  void aFullClusterTakesSeveralLinesInANarrowWindow() throws Exception {
    List<ServiceSummary> stores =
        Stream.of("kafka-1", "kafka-2", "kafka-3", "cassandra-1", "cassandra-2", "redis")
            .map(ClusterDiagramTest::service)
            .toList();
    ClusterDiagram diagram = WindowThread.get(ClusterDiagram::new);

    List<String> cutOff =
        WindowThread.get(() -> {
          VBox root = new VBox(diagram);
          StyleSheets.apply(new Scene(root, WIDTH, 500), Theme.LIGHT);
          diagram.show(List.of(List.of(service("master-1")), stores));
          root.applyCss();
          root.layout();
          return CutOffTexts.in(root);
        });

    assertThat(cutOff).isEmpty();
    assertThat(
            diagram.getChildren().stream()
                .filter(VBox.class::isInstance)
                .map(box -> box.getLayoutY())
                .distinct())
        .hasSize(3);
  }

  private static ServiceSummary service(String name) {
    return new ServiceSummary(
        name,
        "http://127.0.0.1:19534",
        StatusTone.SUCCESS,
        "Up",
        List.of("12 ms", "715 MB", "66 % cache hits", "restarted 2 times"));
  }
}
