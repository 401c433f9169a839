package io.trainyard.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Trains one network with PyTorch and prints the result as JSON. {@code trainyard bench --peer}
 * starts it. The arguments are the export with the dataset, the model type, the hyperparameters as
 * JSON, and the number of threads, or 0 for the fastest.
 */
public final class PeerMain {
  private static final Logger log = LoggerFactory.getLogger(PeerMain.class);

  private PeerMain() {}

  public static void main(String[] args) {
    try {
      System.out.println(Json.text(train(args)));
      System.exit(0);
    } catch (IOException | RuntimeException | LinkageError e) {
      log.atError().setCause(e).log("The training has failed");
      // The user sees the last line, and messages of PyTorch end with a stack trace.
      System.err.println(e.toString().lines().findFirst().orElse(""));
      System.exit(1);
    }
  }

  private static PeerResult train(String[] args) throws IOException {
    ExportedDataset dataset = ExportedDataset.read(Path.of(args[0]));
    ModelType model = ModelType.parse(args[1]);
    Hyperparameters hyperparameters = Json.read(args[2].getBytes(UTF_8), Hyperparameters.class);
    PeerTraining training = new PeerTraining(dataset, model, hyperparameters);
    int threads = Integer.parseInt(args[3]);
    return training.run(threads > 0 ? threads : training.fastestThreads());
  }
}
