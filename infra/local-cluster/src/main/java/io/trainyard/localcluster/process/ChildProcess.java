package io.trainyard.localcluster.process;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A child process of this JVM. Its standard input stays open while this JVM lives, so that the
 * child notices when this JVM crashes. Thread-safe.
 */
public final class ChildProcess implements ServiceProcess {
  private static final Logger LOG = LoggerFactory.getLogger(ChildProcess.class);

  private final Process process;

  ChildProcess(Process process) {
    this.process = process;
  }

  public static ChildProcess start(LaunchSpec launchSpec) throws IOException {
    ServiceLogFile log = new ServiceLogFile(launchSpec.log());
    log.rotateIfLarge();
    Process process =
        launchSpec
            .builder()
            .redirectOutput(ProcessBuilder.Redirect.appendTo(launchSpec.log().toFile()))
            .start();
    var _ = process.onExit().thenAccept(ChildProcess::closeInput);
    return new ChildProcess(process);
  }

  @Override
  public long pid() {
    return process.pid();
  }

  @Override
  public boolean isAlive() {
    return process.isAlive();
  }

  @Override
  public int exitCode() {
    return process.exitValue();
  }

  @Override
  public Optional<Duration> cpuTime() {
    return ProcessorTime.of(process.toHandle());
  }

  @Override
  public void terminate() {
    if (process.supportsNormalTermination()) {
      process.destroy();
    } else {
      askToEnd();
    }
  }

  /** Windows has no SIGTERM. There, a child shuts down in order when its input has a byte. */
  private void askToEnd() {
    try (OutputStream input = process.getOutputStream()) {
      input.write('\n');
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("the process has ended, or has been asked before");
    }
  }

  @Override
  public void kill() {
    process.destroyForcibly();
  }

  private static void closeInput(Process child) {
    try {
      child.getOutputStream().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
