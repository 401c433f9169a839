package io.trainyard.node.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryFileTest {
  @TempDir Path folder;

  record Line(int number) {}

  private HistoryFile<Line> open() {
    return new HistoryFile<>(folder.resolve("lines.jsonl"), Line.class);
  }

  @Test
  void aTornLineCostsOnlyItself() throws IOException {
    Files.writeString(
        folder.resolve("lines.jsonl"), "{\"number\":1}\n\0\0\n{\"number\":2}\n{\"numb");
    HistoryFile<Line> file = open();
    List<Line> memory = new ArrayList<>(file.read());

    memory.add(new Line(3));
    file.append(new Line(3));

    assertThat(file.save(() -> memory)).isTrue();
    assertThat(open().read()).extracting(Line::number).containsExactly(1, 2, 3);
  }

  @Test
  void theFileIsReplacedBeforeItGrowsTooLong() {
    HistoryFile<Line> file = open();
    for (int number = 0; number < HistoryFile.MAX_APPENDED + 3; number++) {
      Line line = new Line(number);
      file.append(line);
      assertThat(file.save(() -> List.of(line))).isTrue();
    }

    assertThat(open().read()).extracting(Line::number).containsExactly(361, 362);
  }
}
