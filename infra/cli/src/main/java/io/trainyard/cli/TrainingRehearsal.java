package io.trainyard.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;

/**
 * Trains a model of a small table, so that the class archives of the command line, the master and
 * the worker contain all classes from reading a file to showing its verdict.
 */
final class TrainingRehearsal {
  private static final int ROWS = 300;

  /** A run waits for a worker without limit, but a build must end. */
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private TrainingRehearsal() {}

  /** If the training fails or takes too long, the archives only lack some classes. */
  static void run(CommandLine commands, Path folder) throws IOException, InterruptedException {
    String table = Files.write(folder.resolve("rehearsal.csv"), rows()).toString();
    ExecutorService thread = Executors.newSingleThreadExecutor();
    thread.execute(() -> commands.execute("train", table, "--label", "large", "--epochs", "3"));
    thread.shutdown();
    if (!thread.awaitTermination(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
      thread.shutdownNow();
    }
  }

  private static List<String> rows() {
    SplittableRandom random = new SplittableRandom(1);
    List<String> rows = new ArrayList<>(List.of("width,height,colour,large"));
    while (rows.size() <= ROWS) {
      double width = random.nextDouble();
      double height = random.nextDouble();
      String colour = random.nextBoolean() ? "red" : "blue";
      rows.add(width + "," + height + "," + colour + "," + (width + height > 1 ? "yes" : "no"));
    }
    return rows;
  }
}
