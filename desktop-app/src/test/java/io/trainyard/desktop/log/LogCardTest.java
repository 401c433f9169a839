package io.trainyard.desktop.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.live.LogBuffer;
import io.trainyard.desktop.task.ManualTaskExecutor;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.time.Instant;
import java.util.List;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Test;

class LogCardTest {
  private static LogBuffer log(String message) {
    LogBuffer log = new LogBuffer();
    log.add(List.of(new LogLine("worker-1", "r", 1, 1, "INFO", "l", message, Instant.EPOCH)));
    return log;
  }

  @Test
  void theLinesOfTheRunBeforeDoNotArriveInTheLogOfTheNext() throws Exception {
    WindowThread.start();
    ManualTaskExecutor tasks = new ManualTaskExecutor();

    String shown =
        WindowThread.get(() -> {
          LogCard card = LogCard.ofRun(new Translations(Language.ENGLISH), tasks.tasks());
          card.show(log("of the first run"));
          ((TextField) card.tools().get(1)).setText("first");
          card.show(log("of the second run"));
          tasks.doAll();
          return ((ListView<?>) card.lines()).getItems().toString();
        });

    assertThat(shown).contains("of the second run").doesNotContain("of the first run");
  }
}
