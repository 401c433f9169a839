package io.trainyard.peer;

import ai.djl.Device;
import ai.djl.Model;
import ai.djl.engine.Engine;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.pytorch.jni.JniUtils;
import ai.djl.training.DefaultTrainingConfig;
import ai.djl.training.GradientCollector;
import ai.djl.training.Trainer;
import ai.djl.training.loss.Loss;
import ai.djl.training.optimizer.Optimizer;
import ai.djl.training.tracker.Tracker;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import java.util.Arrays;

/** A network of PyTorch that learns with Adam and cross-entropy. For one thread. */
final class PeerNetwork implements AutoCloseable {
  private static final String ENGINE = "PyTorch";

  static {
    // Else DJL asks the cloud provider's metadata address where it runs and reports that to its
    // makers, and may download libraries.
    System.setProperty("ai.djl.offline", "true");
    System.setProperty("OPT_OUT_TRACKING", "true");
  }

  private final Loss loss = Loss.softmaxCrossEntropyLoss();
  private final Shape itemShape;
  private final Model model;
  private final Trainer trainer;

  /** Creates a network with random weights. */
  PeerNetwork(ModelType type, Hyperparameters hyperparameters, ItemShape item, int classes) {
    Engine.getEngine(ENGINE).setRandomSeed((int) hyperparameters.seed());
    itemShape = PeerLayers.inputShape(type, item);
    model = Model.newInstance("peer", Device.cpu(), ENGINE);
    model.setBlock(PeerLayers.of(type, hyperparameters, classes));
    Tracker learningRate = Tracker.fixed((float) hyperparameters.learningRate());
    trainer =
        model.newTrainer(
            new DefaultTrainingConfig(loss)
                .optDevices(new Device[] {Device.cpu()})
                .optOptimizer(Optimizer.adam().optLearningRateTracker(learningRate).build()));
    trainer.initialize(new Shape(hyperparameters.batchSize()).addAll(itemShape));
  }

  static String version() {
    return Engine.getEngine(ENGINE).getVersion();
  }

  /** Sets with how many threads all networks learn and predict from now on. */
  static void setThreads(int threads) {
    JniUtils.setNumThreads(threads);
  }

  void learn(Batch batch) {
    try (NDManager arrays = trainer.getManager().newSubManager();
        GradientCollector gradients = trainer.newGradientCollector()) {
      NDArray labels = arrays.create(Arrays.copyOf(batch.labels(), batch.items()));
      NDList predicted = trainer.forward(new NDList(items(arrays, batch)));
      gradients.backward(loss.evaluate(new NDList(labels), predicted));
    }
    trainer.step();
  }

  /** How many items of the batch the network classifies correctly. */
  int countCorrect(Batch batch) {
    try (NDManager arrays = trainer.getManager().newSubManager()) {
      NDArray predicted =
          trainer.evaluate(new NDList(items(arrays, batch))).singletonOrThrow().argMax(1);
      long[] classes = predicted.toLongArray();
      int correct = 0;
      for (int i = 0; i < classes.length; i++) {
        correct += classes[i] == batch.labels()[i] ? 1 : 0;
      }
      return correct;
    }
  }

  /** The number of parameters that the network learns. */
  long parameters() {
    return model.getBlock().getParameters().values().stream()
        .filter(parameter -> parameter.requiresGradient())
        .mapToLong(parameter -> parameter.getArray().size())
        .sum();
  }

  private NDArray items(NDManager arrays, Batch batch) {
    int numbers = batch.items() * (int) itemShape.size();
    return arrays.create(
        Arrays.copyOf(batch.features(), numbers), new Shape(batch.items()).addAll(itemShape));
  }

  @Override
  public void close() {
    trainer.close();
    model.close();
  }
}
