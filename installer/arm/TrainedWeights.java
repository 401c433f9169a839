import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.encoder.EncoderUnavailableException;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** For try-arm.sh: trains networks as a worker does, and prints hashes of their weights. */
final class TrainedWeights {
  private static final int CLASSES = 3;
  private static final int STEPS = 60;

  private TrainedWeights() {}

  public static void main(String[] arguments) {
    EncoderUnavailableException.tryLibraries()
        .ifPresent(
            failure -> {
              throw new IllegalStateException(failure.text());
            });
    // The widths end in whole, narrow and partly filled tiles.
    train(ModelType.MLP, ItemShape.of(5, 9), Map.of("units", List.of(41, 24), "dropout", 0.2));
    train(ModelType.MLP, ItemShape.of(1, 7), Map.of("units", List.of(29), "recipe", "tabular"));
    train(
        ModelType.CNN,
        ItemShape.of(10, 10),
        Map.of("filters", List.of(16, 25), "units", List.of(9)));
    train(ModelType.LSTM, ItemShape.of(4, 6), Map.of("units", List.of(13)));
    System.exit(0);
  }

  private static void train(ModelType model, ItemShape shape, Map<String, Object> options) {
    Hyperparameters settings = new Hyperparameters(1, 16, 0.01, 7, options);
    Network network =
        Network.initialise(NetworkLayout.of(model, shape, CLASSES, settings), settings);
    SplittableRandom random = new SplittableRandom(7);
    // The initial weights that ND4J draws depend on the processor, so both get these.
    float[] weights = network.parameters();
    for (int i = 0; i < weights.length; i++) {
      weights[i] = random.nextFloat(-0.2f, 0.2f);
    }
    network.restoreParameters(FloatArray.of(weights));
    int start = Arrays.hashCode(weights);
    for (int step = 0; step < STEPS; step++) {
      double loss = network.trainStep(batch(network, shape, random));
      if (!Double.isFinite(loss) || !network.isFast()) {
        throw new IllegalStateException(model + " has diverged, or is not on the fast path");
      }
    }
    int end = Arrays.hashCode(network.parameters());
    // The JVM reports its compilations on the other stream.
    System.err.printf("weights of %s: %08x -> %08x%n", model, start, end);
  }

  private static Batch batch(Network network, ItemShape shape, SplittableRandom random) {
    Batch batch = network.newBatch(16);
    while (!batch.isFull()) {
      byte[] item = new byte[shape.size()];
      random.nextBytes(item);
      batch.add(item);
      batch.labels()[batch.items() - 1] = Math.floorMod(item[0], CLASSES);
    }
    return batch;
  }
}
