package io.trainyard.node.simulation.sharing;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.engine.train.BenchmarkDataset;
import io.trainyard.engine.train.TrainingOutcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/**
 * Prints the test scores of runs that several computers share; run it by hand. The owner and its
 * guests are the real ones, but their time is virtual, so a run costs only its training. The
 * arguments are {@code MODEL DATASET REQUEST RUN...}: see {@link BenchmarkDataset#read} for the
 * dataset. The request is the JSON of a {@link TaskRequest}, and a run is {@code
 * COMPUTERS,EPOCHS,SEED}.
 */
final class SharedAccuracyBenchmark {
  /** Each computer then trains about 1,000 items a second, as two cores do with a small CNN. */
  private static final double SLOWNESS = 0.25;

  private SharedAccuracyBenchmark() {}

  public static void main(String[] args) throws IOException {
    if (args.length < 4) {
      throw new IllegalArgumentException("usage: MODEL DATASET REQUEST COMPUTERS,EPOCHS,SEED...");
    }
    ModelType model = ModelType.valueOf(args[0].toUpperCase(Locale.ROOT));
    BenchmarkDataset data = BenchmarkDataset.read(args[1]);
    TaskRequest request = Json.read(args[2].getBytes(StandardCharsets.UTF_8), TaskRequest.class);
    System.out.println("| computers, epochs, seed | computers used | score |");
    System.out.println("|---|---|---|");
    for (String run : List.of(args).subList(3, args.length)) {
      String[] parts = run.split(",", -1);
      TrainingSpec spec =
          request
              .withEpochs(Integer.parseInt(parts[1]))
              .withSeed(Long.parseLong(parts[2]))
              .toSpec(model);
      System.out.println("| " + run + " | " + train(data, spec, Integer.parseInt(parts[0])) + " |");
    }
  }

  private static String train(BenchmarkDataset data, TrainingSpec spec, int computers) {
    SharedRun run = new SharedRun();
    run.use(data, spec);
    run.owner.slowness = SLOWNESS;
    run.addGuests(computers - 1).forEach(guest -> guest.slowness = SLOWNESS);
    TrainingOutcome.Finished end = (TrainingOutcome.Finished) run.train();
    int used = end.workers().stream().mapToInt(change -> change.workers()).max().orElse(1);
    end.release();
    return String.format(Locale.ROOT, "%d | %.4f", used, end.test().score().value());
  }
}
