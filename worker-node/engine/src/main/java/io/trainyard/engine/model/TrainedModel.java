package io.trainyard.engine.model;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.Batch;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.encoder.LoraAdapters;
import io.trainyard.engine.model.trees.BlendedTrees;
import io.trainyard.engine.novelty.NoveltyDetector;
import io.trainyard.engine.probe.LayerObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One or several trained networks with their trees and provenance. The model's prediction is the
 * calibrated mean of their outputs. Its {@code with} methods share the networks and do not copy
 * them. Not thread-safe.
 */
public final class TrainedModel implements PredictingModel {
  private static final int MAX_BATCH_SIZE = 256;

  /** Larger assessments are neither written nor read. */
  private static final int MAX_ASSESSMENT_BYTES = 16 << 20;

  /**
   * Limits the memory of a batch to that of {@value #MAX_BATCH_SIZE} pictures of 28 x 28 pixels.
   */
  private static final int MAX_BATCH_FLOATS = MAX_BATCH_SIZE * 28 * 28;

  private final List<Network> networks;
  private final List<BlendedTrees> trees;
  private final ModelProvenance provenance;
  private final byte @Nullable [] assessment;
  private final @Nullable NoveltyDetector familiarity;
  private final @Nullable LoraAdapters adapters;

  /**
   * Creates a model that owns the networks, which must all have the same layout. The provenance's
   * number of networks is replaced.
   */
  public TrainedModel(List<Network> networks, ModelProvenance provenance) {
    this(
        networks,
        Collections.nCopies(networks.size(), BlendedTrees.NONE),
        provenance,
        /* assessment= */ null,
        /* familiarity= */ null,
        /* adapters= */ null);
  }

  private TrainedModel(
      List<Network> networks,
      List<BlendedTrees> trees,
      ModelProvenance provenance,
      byte @Nullable [] assessment,
      @Nullable NoveltyDetector familiarity,
      @Nullable LoraAdapters adapters) {
    if (networks.stream().map(Network::layout).distinct().count() != 1) {
      throw new IllegalArgumentException("a model has networks of one layout");
    }
    this.networks = List.copyOf(networks);
    this.trees = List.copyOf(trees);
    this.provenance = provenance.withNetworks(networks.size());
    this.assessment = assessment;
    this.familiarity = familiarity;
    this.adapters = adapters;
  }

  /**
   * Loads a model for inference, without allocating an optimizer state.
   *
   * @param parameters fills the memory of each network in turn, and then that of the adapters
   */
  public static TrainedModel forPrediction(ModelProvenance provenance, ParameterReader parameters)
      throws IOException {
    if (provenance.totalParameterCount() > NetworkLayout.MAX_TRAINABLE_PARAMETERS) {
      throw tooLargeForPrediction();
    }
    List<Network> networks = new ArrayList<>();
    try {
      for (int i = 0; i < provenance.networkCount(); i++) {
        networks.add(Network.initialise(provenance.layout(), provenance.hyperparameters()));
        parameters.readInto(networks.get(i).liveParameters());
      }
      TrainedModel model = new TrainedModel(networks, provenance);
      if (provenance.tunedEncoder().isEmpty()) {
        return model;
      }
      FloatArray values = FloatArray.allocate(provenance.adapterParameterCount());
      parameters.readInto(values);
      return model.with(new LoraAdapters(provenance.tunedEncoder().orElseThrow(), values));
    } catch (IOException | RuntimeException e) {
      networks.forEach(Network::release);
      throw e;
    }
  }

  /**
   * Loads a model for inference from one array with the parameters of all networks and adapters.
   */
  public static TrainedModel ofParameters(ModelProvenance provenance, FloatArray all)
      throws IOException {
    AtomicInteger first = new AtomicInteger();
    return forPrediction(
        provenance, into -> into.set(all.slice(first.getAndAdd(into.length()), into.length())));
  }

  /** Returns the error for a model that would take too much of the master's memory. */
  public static TrainyardException tooLargeForPrediction() {
    return new TrainyardException(
        ErrorCode.MODEL_TOO_LARGE,
        "The master accepts models of up to "
            + NetworkLayout.MAX_TRAINABLE_PARAMETERS
            + " parameters; download this one to use it elsewhere.");
  }

  @FunctionalInterface
  public interface ParameterReader {
    void readInto(FloatArray parameters) throws IOException;
  }

  @Override
  public void release() {
    networks.forEach(Network::release);
  }

  /** Returns the only network, or the first of several. */
  public Network network() {
    return networks.get(0);
  }

  public List<Network> networks() {
    return networks;
  }

  /** Returns the trees beside each network. */
  public List<BlendedTrees> trees() {
    return trees;
  }

  public TrainedModel withTrees(List<BlendedTrees> added) {
    return new TrainedModel(networks, added, provenance, assessment, familiarity, adapters);
  }

  /** Blends each given network with its trees, and returns their uncalibrated mean outputs. */
  public float[] meanOutputsWithTrees(List<Network> some, Batch batch) {
    return mean(
        ParallelInference.map(
            some,
            i ->
                trees
                    .get(networks.indexOf(some.get(i)))
                    .blendInto(some.get(i).predict(batch), batch)));
  }

  public TrainedModel with(ModelProvenance changed) {
    return new TrainedModel(networks, trees, changed, assessment, familiarity, adapters);
  }

  public TrainedModel with(NoveltyDetector detector) {
    return new TrainedModel(networks, trees, provenance, assessment, detector, adapters);
  }

  private TrainedModel with(LoraAdapters trained) {
    return new TrainedModel(networks, trees, provenance, assessment, familiarity, trained);
  }

  @Override
  public @Nullable NoveltyDetector familiarity() {
    return familiarity;
  }

  public TrainedModel withAssessment(byte[] json) {
    if (json.length > MAX_ASSESSMENT_BYTES) {
      throw new IllegalArgumentException(ModelFile.ASSESSMENT + " has " + json.length + " bytes");
    }
    return new TrainedModel(networks, trees, provenance, json, familiarity, adapters);
  }

  byte @Nullable [] assessment() {
    return assessment;
  }

  @Override
  public ModelProvenance provenance() {
    return provenance;
  }

  @Override
  public float[][] predict(List<float[]> items) {
    return predictInBatches(
        items,
        provenance,
        network().layout(),
        some -> {
          Batch batch = network().newBatch(some.size());
          some.forEach(batch::add);
          return meanOutputsWithTrees(networks, batch);
        });
  }

  @Override
  public Map<String, float[]> layerOutputs(float[] item) {
    Map<String, float[]> outputs = new HashMap<>();
    Batch batch = network().newBatch(1);
    batch.add(item);
    network().observe(batch, LayerObserver.storingIn(outputs));
    return outputs;
  }

  /**
   * Cuts the items into batches and calibrates their outputs.
   *
   * @param meanOutputs computes the outputs of one batch, with the shape (batch, output)
   */
  static float[][] predictInBatches(
      List<float[]> items,
      ModelProvenance provenance,
      NetworkLayout layout,
      Function<List<float[]>, float[]> meanOutputs) {
    int size = layout.itemShape().size();
    for (float[] item : items) {
      if (item.length != size) {
        throw new IllegalArgumentException("an item has " + size + " numbers, not " + item.length);
      }
    }
    float[][] predictions = new float[items.size()][];

    for (int first = 0; first < items.size(); first += batchSize(layout)) {
      int count = Math.min(batchSize(layout), items.size() - first);
      float[] flat = meanOutputs.apply(items.subList(first, first + count));
      for (int i = 0; i < count; i++) {
        predictions[first + i] = provenance.calibrated(layout.target().prediction(flat, i));
      }
    }
    return predictions;
  }

  @Override
  public @Nullable LoraAdapters adapters() {
    return adapters;
  }

  @Override
  public FloatArray firstParameters() {
    return network().liveParameters();
  }

  @Override
  public int batchSize() {
    return batchSize(network().layout());
  }

  static int batchSize(NetworkLayout layout) {
    int fittingItems = MAX_BATCH_FLOATS / layout.itemShape().size();
    return Math.min(MAX_BATCH_SIZE, Integer.highestOneBit(Math.max(1, fittingItems)));
  }

  /**
   * Returns the mean of {@link Network#predict} over the networks; for one, the bits are the same.
   */
  public static float[] meanOutputs(List<Network> networks, Batch batch) {
    return mean(ParallelInference.map(networks, i -> networks.get(i).predict(batch)));
  }

  static float[] mean(List<float[]> networkOutputs) {
    float[] mean = networkOutputs.get(0).clone();
    for (float[] predictions : networkOutputs.subList(1, networkOutputs.size())) {
      for (int i = 0; i < mean.length; i++) {
        mean[i] += predictions[i];
      }
    }
    for (int i = 0; i < mean.length; i++) {
      mean[i] /= networkOutputs.size();
    }
    return mean;
  }
}
