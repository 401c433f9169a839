package io.trainyard.desktop.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.codec.Words;
import io.trainyard.desktop.WindowThread;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.Clipboard;
import org.junit.jupiter.api.Test;

class LineListTest {
  @Test
  void theSelectionSurvivesNewAndDroppedLinesAndIsCopiedInOrder() throws Exception {
    WindowThread.start();
    String copied =
        WindowThread.get(() -> {
          LineList<String> list = new LineList<>(Words::safeLine);
          list.update(List.of("a", "b\t1", "  c"));
          list.getSelectionModel().selectIndices(2, 1);
          list.update(List.of("b\t1", "  c", "d"));
          list.copy(list.getSelectionModel()::isSelected);
          return Clipboard.getSystemClipboard().getString();
        });

    assertThat(copied).isEqualTo("b       1\n  c");
  }

  @Test
  void aScrollBarThatAppearsDoesNotCoverTheLastLine() throws Exception {
    WindowThread.start();
    LineList<String> list = WindowThread.get(() -> new LineList<>(Words::safeLine));
    WindowThread.get(() -> {
      list.setFixedCellSize(22);
      new Scene(list, 300, 200).getRoot().applyCss();
      list.layout();
      list.update(IntStream.rangeClosed(0, 50).mapToObj(i -> "x".repeat(i / 50 * 300)).toList());
      list.layout();
      return list;
    });

    WindowThread.get(() -> {
      list.layout();
      Node last = ((VirtualFlow<?>) list.lookup(".virtual-flow")).getVisibleCell(50);
      return assertThat(last.getBoundsInParent().getMaxY())
          .isCloseTo(list.lookup(".clipped-container").getLayoutBounds().getHeight(), within(1.0));
    });
  }
}
