package io.trainyard.desktop.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.desktop.log.LogSearch.Shown;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LogSearchTest {
  private static final List<LogLine> LINES =
      IntStream.range(0, 10).mapToObj(i -> line(i, i == 5 ? "Loss 0.1" : "line " + i)).toList();

  @Test
  void showsAllLinesWithoutAnExpression() throws InterruptedException {
    List<Shown> shown = LogSearch.of(" ").find(LINES);

    assertThat(shown).hasSize(10).allMatch(Shown::found);
    assertThat(shown.get(0).line().message()).isEqualTo("line 0");
  }

  @Test
  void showsMatchesWithTheLinesAroundThem() throws InterruptedException {
    List<Shown> shown = LogSearch.of("loss \\d").find(LINES);

    assertThat(shown.stream().map(s -> s.line().message()))
        .containsExactly("line 3", "line 4", "Loss 0.1", "line 6", "line 7");
    assertThat(shown.stream().filter(Shown::found)).hasSize(1);
  }

  @Test
  void takesAnInvalidExpressionAsText() throws InterruptedException {
    assertThat(LogSearch.of("main(").find(List.of(line(1, "in Main()")))).hasSize(1);
  }

  @Test
  void aTracebackKeepsItsOrderAndIndentation() throws InterruptedException {
    List<LogLine> lines = List.of(line(1, "Traceback\n  File a\r\n    1 / 0"), line(2, ""));

    assertThat(LogSearch.of("").find(lines))
        .extracting(Shown::text)
        .containsExactly("Traceback", "  File a", "    1 / 0", "");
  }

  @Test
  void anInterruptEndsASlowSearch() {
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> LogSearch.of("(x+x+)+y").find(List.of(line(1, "x".repeat(5_000)))))
        .isInstanceOf(InterruptedException.class);
  }

  private static LogLine line(int number, String text) {
    return new LogLine("w", "r", 1, number, "INFO", "l", text, Instant.EPOCH);
  }
}
