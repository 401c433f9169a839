package io.trainyard.peer;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemStream;
import java.io.IOException;
import java.util.stream.IntStream;

/** Trains networks on the batches that Trainyard makes from the same seed. For one thread. */
final class PeerTraining {
  /** Long enough to tell the speeds with different numbers of threads apart. */
  private static final double TRIAL_SECONDS = 2;

  private final ExportedDataset dataset;
  private final ModelType model;
  private final Hyperparameters hyperparameters;
  private final Batch batch;

  PeerTraining(ExportedDataset dataset, ModelType model, Hyperparameters hyperparameters) {
    this.dataset = dataset;
    this.model = model;
    this.hyperparameters = hyperparameters;
    int[] order = IntStream.range(0, dataset.shape().size()).toArray();
    this.batch = new Batch(hyperparameters.batchSize(), order);
  }

  /** Trains for all epochs and then tests the network. */
  PeerResult run(int threads) throws IOException {
    try (PeerNetwork network = newNetwork()) {
      PeerNetwork.setThreads(threads);
      double fastest = 0;
      for (int epoch = 1; epoch <= hyperparameters.epochs(); epoch++) {
        fastest = Math.max(fastest, learn(network, epoch, Double.POSITIVE_INFINITY));
      }
      return new PeerResult(PeerNetwork.version(), threads, fastest, accuracy(network));
    }
  }

  /** The number of threads, from 1 to that of the cores, with which PyTorch learns fastest. */
  int fastestThreads() throws IOException {
    int cores = Runtime.getRuntime().availableProcessors();
    int fastest = 1;
    double most = 0;
    try (PeerNetwork network = newNetwork()) {
      learn(network, 1, TRIAL_SECONDS);
      // Ends early if two more threads do not help, because there may be a hundred cores.
      for (int threads = 1; threads <= Math.min(cores, fastest + 2); threads++) {
        PeerNetwork.setThreads(threads);
        double imagesPerSecond = learn(network, 1, TRIAL_SECONDS);
        if (imagesPerSecond > most) {
          fastest = threads;
          most = imagesPerSecond;
        }
      }
    }
    return fastest;
  }

  private PeerNetwork newNetwork() {
    return new PeerNetwork(model, hyperparameters, dataset.shape(), dataset.classes());
  }

  /**
   * Learns an epoch, or as much of it as fits into this time.
   *
   * @return images per second
   */
  private double learn(PeerNetwork network, int epoch, double mostSeconds) throws IOException {
    long from = System.nanoTime();
    long items = 0;
    double seconds = 0;
    try (ItemStream stream = dataset.training().shuffled(hyperparameters.seed(), epoch)) {
      while (seconds < mostSeconds && stream.next(batch)) {
        network.learn(batch);
        items += batch.items();
        seconds = (System.nanoTime() - from) / 1e9;
      }
    }
    return items / seconds;
  }

  private double accuracy(PeerNetwork network) throws IOException {
    long correct = 0;
    try (ItemStream stream = dataset.test().inOrder()) {
      while (stream.next(batch)) {
        correct += network.countCorrect(batch);
      }
    }
    return (double) correct / dataset.test().items();
  }
}
