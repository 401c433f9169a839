package io.trainyard.node.worker.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.UnsentFiles;
import io.trainyard.system.script.ScriptHost;
import io.trainyard.system.script.ScriptSink;
import io.trainyard.system.script.queue.ScriptWorkspace;
import io.trainyard.system.script.queue.ScriptWorkspaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The workspace of a script, and a master that takes its files. */
@Timeout(60)
abstract class ScriptWorkspaceFixture {
  static final ScriptEnd DONE = new ScriptEnd(RunState.SUCCEEDED, null, 0);
  static final Duration PATIENCE = Duration.ofSeconds(30);

  final Master master = new Master();
  final List<String> said = new ArrayList<>();
  @TempDir Path home;
  private long changedAt;

  /** A run with room for so many bytes. */
  static final class Master implements ScriptSink {
    final Map<String, String> files = new ConcurrentHashMap<>();
    volatile long room = Long.MAX_VALUE;
    volatile boolean away;
    volatile @Nullable UnsentFiles unsent;

    @Override
    public ScriptReceipt report(ScriptReport report) {
      answer();
      unsent = report.unsent() == null ? unsent : report.unsent();
      return new ScriptReceipt(Long.MAX_VALUE, RunState.RUNNING, List.of(), List.of());
    }

    @Override
    public void storeFile(String name, Path content) {
      answer();
      if (content.toFile().length() > room) {
        throw new TrainyardException(ErrorCode.INSUFFICIENT_STORAGE, "The storage is full.");
      }
      files.put(name, org.assertj.core.util.Files.contentOf(content.toFile(), UTF_8));
    }

    @Override
    public void removeFile(String name) {
      files.remove(name);
    }

    @Override
    public void end(ScriptEnd end) {
      answer();
    }

    private void answer() {
      if (away) {
        throw new TrainyardException(ErrorCode.MASTER_UNAVAILABLE, "No answer.");
      }
    }
  }

  ScriptWorkspace workspace() {
    return ScriptWorkspaces.of(home).of("run");
  }

  ResultSink sink() {
    return new ResultSink(master, workspace(), "laptop");
  }

  @BeforeEach
  void prepareTheFolder() throws Exception {
    workspace().occupy("name").close();
    write("train.py", "changed.txt", "data/sent.csv");
    new WrittenFiles(workspace()).noteOriginals();
  }

  void write(String... names) throws IOException {
    for (String name : names) {
      Path file = workspace().script().resolve(name).normalize();
      Files.createDirectories(Objects.requireNonNull(file.getParent()));
      Files.setLastModifiedTime(
          Files.writeString(file, name), FileTime.from(++changedAt, TimeUnit.SECONDS));
    }
  }

  void writeMany(String pattern, int count) throws IOException {
    write(IntStream.range(0, count).mapToObj(pattern::formatted).toArray(String[]::new));
  }

  void finish() throws Exception {
    try (ScriptHost host = ScriptHost.open(workspace().spool(), sink())) {
      sink().collectResults(said::add).forEach(host::keep);
      assertThat(host.finish(DONE, master.away ? Duration.ZERO : PATIENCE)).isEqualTo(!master.away);
    }
    sink().release();
  }
}
