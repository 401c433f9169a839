package io.trainyard.localcluster.control;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.windows.WideArguments;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Main class of the supervisor, the background process that runs the local cluster. It exits after
 * {@code POST /down}, on SIGTERM, or when the start has failed, and stops the cluster first.
 */
public final class SupervisorMain {
  private static final Logger LOG = LoggerFactory.getLogger(SupervisorMain.class);
  private static final int ALREADY_RUNNING = 3;

  /** After a failed start, the previous supervisor may still be shutting down. */
  private static final Duration EXIT_OF_PREDECESSOR = Duration.ofSeconds(10);

  private static final String READY_LINE = "the supervisor is ready for requests";

  static final String CANNOT_START = "Trainyard cannot start in ";

  private SupervisorMain() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    SupervisorOptions options =
        SupervisorOptions.parse(WideArguments.of(SupervisorMain.class, args));
    try {
      // The lock is never closed: the operating system releases it when this process exits.
      options.home().lock(options.home().supervisorLock(), EXIT_OF_PREDECESSOR);
    } catch (LocalClusterException e) {
      LOG.info("{}", e.getMessage());
      System.exit(ALREADY_RUNNING);
    }
    run(options);
  }

  private static void run(SupervisorOptions options) throws IOException, InterruptedException {
    SupervisorRuntime process = new SupervisorRuntime(options);
    Runtime.getRuntime().addShutdownHook(new Thread(process::close, "supervisor-shutdown"));
    try {
      process.open();
    } catch (IOException | RuntimeException e) {
      // On a full disk, the log cannot take the reason, and the server's thread would never end.
      System.out.println(CANNOT_START + options.home().folder() + ": " + e.getMessage() + ".");
      System.exit(1);
    }
    System.out.println(READY_LINE);
    System.exit(process.runUntilStopped());
  }
}
