package io.trainyard.system.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(60)
class SpoolSenderTest {
  private static final ScriptEnd DONE = new ScriptEnd(RunState.SUCCEEDED, null, 0);

  private final List<String> lines = new CopyOnWriteArrayList<>();
  @TempDir private Path folder;

  @Test
  void ofARefusedReportOnlyTheFaultyBatchIsLost() throws Exception {
    spool("first", "faulty", "last");

    assertThat(
            ScriptHost.deliver(folder, refusing(ErrorCode.INVALID_REQUEST), Duration.ofSeconds(30)))
        .isTrue();
    assertThat(lines).containsExactly("first", "last");
  }

  @ParameterizedTest
  @EnumSource(names = {"UNAUTHORIZED", "FORBIDDEN"})
  void whatATokenMayNotSendStays(ErrorCode code) throws Exception {
    spool("faulty");

    assertThat(ScriptHost.deliver(folder, refusing(code), Duration.ofMillis(300))).isFalse();
    assertThat(folder.resolve("1.batch")).exists();
  }

  @Test
  void aBatchWaitsUntilTheDiskTakesIt() throws IOException {
    Path obstacle = Files.createDirectory(folder.resolve("1.batch.part"));
    Spool spool = Spool.lock(folder).orElseThrow();
    BatchCutter cutter = new BatchCutter(spool, "secret", lines::add);
    cutter.print("first");
    cutter.tick();
    assertThat(spool.isEmpty()).isTrue();

    Files.delete(obstacle);
    cutter.tick();

    assertThat(spool.oldest()).hasSize(1);
    assertThat(lines).isEmpty();
    spool.close(false);
  }

  private void spool(String... texts) throws IOException {
    Spool spool = Spool.lock(folder).orElseThrow();
    BatchCutter cutter = new BatchCutter(spool, "secret", lines::add);
    for (String text : texts) {
      cutter.print(text);
      cutter.tick();
    }
    spool.write("end", DONE);
    spool.close(false);
  }

  private ScriptSink refusing(ErrorCode code) {
    return new ScriptSink() {
      @Override
      public ScriptReceipt report(ScriptReport report) {
        List<String> sent =
            report.batches().stream()
                .flatMap(it -> Objects.requireNonNull(it.output()).lines().stream())
                .toList();
        if (sent.contains("faulty")) {
          throw new TrainyardException(code, "No.");
        }
        lines.addAll(sent);
        return new ScriptReceipt(Long.MAX_VALUE, RunState.RUNNING, List.of(), List.of());
      }

      @Override
      public void storeFile(String name, Path content) {}

      @Override
      public void end(ScriptEnd end) {}
    };
  }
}
