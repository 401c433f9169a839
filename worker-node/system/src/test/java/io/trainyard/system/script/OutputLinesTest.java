package io.trainyard.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class OutputLinesTest {
  private final List<String> log = new ArrayList<>();
  private final AtomicLong nanos = new AtomicLong();
  private final OutputLines lines = new OutputLines(log::add, nanos::get);

  private void print(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    lines.add(bytes, bytes.length);
  }

  @Test
  void aBarLeavesItsLastStateWithoutColours() {
    print("start\r\n\n\r1%\r50%\r\033[32m100%\033[0m\nrest");
    lines.finish();

    assertThat(log).containsExactly("start", "", "100%", "rest");
  }

  @Test
  void aSlowBarShowsInTheLogNowAndThen() {
    for (int second = 0; second <= 70; second++) {
      nanos.set(Duration.ofSeconds(second).toNanos());
      print("\r" + second);
    }

    assertThat(log).containsExactly("29", "59");
  }

  @Test
  void barsBelowEachOtherDoNotFloodTheLog() {
    print("\router\n\rinner\033[A\n\rinner\033[A".repeat(100) + "message\n");

    assertThat(log).containsExactly("outer", "message");
  }

  @Test
  void linksTitlesAndModesLeaveOnlyTheirText() {
    print(
        "\033]0;Größe\007\033[?25l\033(B\033=a \033]8;;file:///x\033\\link\033]8;;\033\\\n\033[?25h");
    lines.finish();

    assertThat(log).containsExactly("a link");
  }

  @Test
  void aLineThatIsEditedKeepsItsLastState() {
    print("(Pdb) p größe\b\b\b\033[K\033[2Dx\n");

    assertThat(log).containsExactly("(Pdb) p x");
  }

  @Test
  void aDisplayOfSeveralRowsKeepsItsFirstAndLastFrameAndWhatIsPrintedAboveIt() {
    String erase = "\r\033[2K" + "\033[1A\033[2K".repeat(2);
    print("a0\nb0\nc0" + (erase + "a1\nb1\nc1").repeat(100) + erase + "message\na2\nb2\nc2");
    print(erase + "a3\nb3\nc3\n");
    nanos.addAndGet(2_000_000_000L);
    print("done\n");

    assertThat(log).containsExactly("a0", "b0", "message", "a3", "b3", "c3", "done");
  }

  @Test
  void anyBytesGiveTheSameBoundedLinesHoweverTheyArrive() {
    Random random = new Random(1);
    byte[] alphabet = "\r\n\b\007\033[]ADm01ä ".getBytes(StandardCharsets.UTF_8);
    byte[] bytes = new byte[100_000];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = i > 40_000 && i < 90_000 ? (byte) 'x' : alphabet[random.nextInt(alphabet.length)];
    }
    List<String> atOnce = new ArrayList<>();
    new OutputLines(atOnce::add, nanos::get).add(bytes, bytes.length);

    for (byte next : bytes) {
      lines.add(new byte[] {next}, 1);
    }

    assertThat(log)
        .isNotEmpty()
        .isEqualTo(atOnce)
        .allMatch(line -> line.length() <= 16_000 && !line.matches("(?s).*[\r\\e].*"));
  }
}
