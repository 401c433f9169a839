package io.trainyard.desktop.chart.items;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.chart.ItemAxis;
import io.trainyard.desktop.chart.ReadingBox.Reading;
import io.trainyard.desktop.chart.items.ChartItems.Item;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.Theme;
import java.util.ArrayList;
import java.util.List;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ParallelCoordinatesChartTest {
  private final List<String> opened = new ArrayList<>();
  private ParallelCoordinatesChart chart;

  @BeforeAll
  static void toolkit() throws Exception {
    WindowThread.start();
  }

  @BeforeEach
  @SuppressWarnings("NullAway.Init") // Initialized on the JavaFX thread.
  void create() throws Exception {
    WindowThread.get(() -> {
      chart =
          new ParallelCoordinatesChart(
              new ItemChart.Config("Trials", "", opened::add), new ActiveTheme(Theme.DARK));
      StackPane root = new StackPane(chart);
      new Scene(root, 600, 300);
      root.applyCss();
      root.layout();
      chart.show(items(0.9, 0.8, 0.5));
      return chart;
    });
  }

  @Test
  void draggingAlongAnAxisSelectsItemsUntilAClickOnIt() throws Exception {
    List<Integer> counts = new ArrayList<>();
    WindowThread.get(() -> {
      counts.add(chart.selectedCount().get());
      mouse(MouseEvent.MOUSE_PRESSED, 1, 1);
      mouse(MouseEvent.MOUSE_DRAGGED, 1, 0.6);
      counts.add(chart.selectedCount().get());
      chart.show(items(0.9, 0.8, 0.5, 0.85));
      counts.add(chart.selectedCount().get());
      mouse(MouseEvent.MOUSE_PRESSED, 1, 0.5);
      return counts.add(chart.selectedCount().get());
    });

    assertThat(counts).containsExactly(3, 2, 3, 4);
  }

  @Test
  void thePointerHighlightsALineAndADoubleClickOpensIt() throws Exception {
    WindowThread.get(() -> {
      mouse(MouseEvent.MOUSE_MOVED, 0.97, 0.01);
      mouse(MouseEvent.MOUSE_CLICKED, 0.97, 0.01);
      return opened;
    });

    assertThat(opened).containsExactly("item-2");
    assertThat(chart.getAccessibleText()).isEqualTo("Trials. Trial 2, Accuracy 0.5");
  }

  @Test
  void theArrowKeysHighlightTheNextWorseItem() throws Exception {
    WindowThread.get(() -> {
      for (KeyCode key : List.of(KeyCode.RIGHT, KeyCode.RIGHT, KeyCode.ENTER)) {
        chart.fireEvent(
            new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, false, false, false, false));
      }
      return opened;
    });

    assertThat(opened).containsExactly("item-1");
  }

  private static ChartItems items(double... accuracies) {
    List<Item> items = new ArrayList<>();
    for (int i = 0; i < accuracies.length; i++) {
      Reading reading = new Reading("Accuracy", Double.toString(accuracies[i]), null);
      List<Double> values = List.of((double) i, accuracies[i]);
      items.add(new Item("item-" + i, "Trial " + i, values, List.of(reading)));
    }
    return new ChartItems(
        List.of(
            ItemAxis.ofWords("Optimizer", List.of("adam", "adamw", "sgd", "none")),
            ItemAxis.ofNumbers("Accuracy", List.of(0.5, 0.9), Double::toString)),
        items);
  }

  private void mouse(EventType<MouseEvent> type, double x, double y) {
    Point2D at = chart.pixel(new Point2D(x, y));
    boolean down = !type.equals(MouseEvent.MOUSE_MOVED);
    chart.fireEvent(
        new MouseEvent(
            type,
            at.getX(),
            at.getY(),
            at.getX(),
            at.getY(),
            down ? MouseButton.PRIMARY : MouseButton.NONE,
            2,
            false,
            false,
            false,
            false,
            down,
            false,
            false,
            false,
            false,
            true,
            null));
  }
}
