package io.trainyard.localcluster.supervise;

import io.trainyard.localcluster.process.ServiceProcess;
import java.time.Duration;
import java.util.Optional;

/** A process that exits when the test says so, or on {@link #terminate} if it should. */
final class FakeServiceProcess implements ServiceProcess {
  private final long pid;
  private final boolean exitsOnTerminate;
  private boolean alive = true;
  private int exitCode;
  boolean killed;
  Duration cpuTime = Duration.ZERO;

  FakeServiceProcess(long pid, boolean exitsOnTerminate) {
    this.pid = pid;
    this.exitsOnTerminate = exitsOnTerminate;
  }

  void die(int code) {
    alive = false;
    exitCode = code;
  }

  @Override
  public long pid() {
    return pid;
  }

  @Override
  public boolean isAlive() {
    return alive;
  }

  @Override
  public int exitCode() {
    return exitCode;
  }

  @Override
  public Optional<Duration> cpuTime() {
    return Optional.of(cpuTime);
  }

  @Override
  public void terminate() {
    if (exitsOnTerminate) {
      die(143);
    }
  }

  @Override
  public void kill() {
    killed = true;
    die(137);
  }
}
