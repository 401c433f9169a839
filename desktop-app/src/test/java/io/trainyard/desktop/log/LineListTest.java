package io.trainyard.desktop.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Words;
import io.trainyard.desktop.WindowThread;
import java.util.List;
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
}
