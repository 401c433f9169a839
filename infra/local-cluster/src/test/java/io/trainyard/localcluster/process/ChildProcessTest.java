package io.trainyard.localcluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ChildProcessTest {
  @Test
  void onWindowsAChildIsAskedToEndAndNotKilled() throws Exception {
    Process endsWithItsInput = new ProcessBuilder("sh", "-c", "read -r line").start();

    new ChildProcess(new OnWindows(endsWithItsInput)).terminate();

    assertThat(endsWithItsInput.waitFor(20, TimeUnit.SECONDS)).isTrue();
    assertThat(endsWithItsInput.exitValue()).isZero();
  }

  /** There, {@code destroy} ends a process without its shutdown hooks. */
  private static final class OnWindows extends Process {
    private final Process real;

    OnWindows(Process real) {
      this.real = real;
    }

    @Override
    public boolean supportsNormalTermination() {
      return false;
    }

    @Override
    public void destroy() {
      real.destroyForcibly();
    }

    @Override
    public OutputStream getOutputStream() {
      return real.getOutputStream();
    }

    @Override
    public InputStream getInputStream() {
      return real.getInputStream();
    }

    @Override
    public InputStream getErrorStream() {
      return real.getErrorStream();
    }

    @Override
    public int waitFor() throws InterruptedException {
      return real.waitFor();
    }

    @Override
    public int exitValue() {
      return real.exitValue();
    }
  }
}
