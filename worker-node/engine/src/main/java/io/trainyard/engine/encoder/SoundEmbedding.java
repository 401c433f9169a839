package io.trainyard.engine.encoder;

import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.encoder.EncoderArchitecture.ForSounds;
import io.trainyard.engine.encoder.signal.BandStatistics;
import io.trainyard.engine.encoder.signal.LogMelSpectrogram;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The embedding of sound clips, from their log-mel spectrogram. It comes from a pretrained encoder,
 * or without one from {@link BandStatistics}. Stored models depend on its exact results.
 *
 * @param samples the number of audio samples in an item
 */
public record SoundEmbedding(Optional<Encoder> encoder, int samples) implements Embedding {
  private static final double GIGAFLOPS_OF_SPECTRUM = 0.05;
  private static final int SECONDS_PER_JOB = 120;
  private static final int MAX_ITEMS_PER_JOB = 128;

  /** A clip whose peak is below -60 dB is not amplified to full scale. */
  private static final float MIN_PEAK = 1e-3f;

  /** Encoding a clip takes this much memory for each sample. */
  private static final long BYTES_PER_SAMPLE = 250;

  @Override
  public void check(ItemShape item) {
    if (!item.equals(ItemShape.of(samples))
        || encoder.filter(used -> used.input() != Encoder.Input.SOUNDS).isPresent()) {
      throw new IllegalArgumentException(id() + " cannot take items of " + item);
    }
  }

  @Override
  public int size() {
    return encoder.map(Encoder::embeddingSize).orElse(BandStatistics.SIZE);
  }

  @Override
  public String id() {
    return encoder.map(Encoder::key).orElse("spectrum") + "/1/" + samples;
  }

  @Override
  public int itemsPerJob() {
    return Math.min(MAX_ITEMS_PER_JOB, SECONDS_PER_JOB * SoundPreparation.RATE / samples);
  }

  @Override
  public double gigaflopsPerItem() {
    double perSecond = encoder.isEmpty() ? GIGAFLOPS_OF_SPECTRUM : architecture().gigaflops();
    return perSecond * samples / SoundPreparation.RATE;
  }

  @Override
  public Embedder open(WeightsSource weights) throws IOException {
    OnnxGraph graph = OnnxGraph.forEncoders();
    String bands =
        spectrogram(graph, EncoderSession.input(graph, TensorType.FLOAT, List.of(samples)));
    EncoderSession session;
    if (encoder.isEmpty()) {
      session = EncoderSession.open(graph, null, new BandStatistics(graph).of(bands), size());
    } else {
      GraphWeights file = GraphWeights.referredToBy(graph, weights, encoder.get());
      session = EncoderSession.open(file, architecture().graph().add(file, bands), size());
    }
    return new TensorEmbedder(session, samples, BYTES_PER_SAMPLE * samples);
  }

  /**
   * Adds the embedding with its weights to a graph from {@link OnnxGraph#forEncoders}.
   *
   * @param clips a tensor of shape (clips, any number of samples)
   */
  public String addTo(OnnxGraph graph, String clips, WeightsSource weights) throws IOException {
    String bands = spectrogram(graph, clips);
    if (encoder.isEmpty()) {
      return new BandStatistics(graph).of(bands);
    }
    GraphWeights file = GraphWeights.containedIn(graph, weights, encoder.get());
    return architecture().graph().add(file, bands);
  }

  private String spectrogram(OnnxGraph graph, String clips) {
    return new LogMelSpectrogram(graph).of(peakNormalize(graph, trim(graph, clips)));
  }

  /** Scales each clip to a peak of 1, because microphone and distance must not affect the class. */
  private static String peakNormalize(OnnxGraph graph, String clips) {
    String peaks = graph.apply("ReduceMax", graph.apply("Abs", clips), graph.integers(1));
    String minimum = graph.scalar(MIN_PEAK);
    return graph.apply("Div", clips, graph.apply("Max", peaks, minimum));
  }

  /** Cuts the clips to the size of an item, and then to {@link SoundPreparation#length}. */
  private String trim(OnnxGraph graph, String clips) {
    String minimum = graph.integers(SoundPreparation.MIN_SAMPLES);
    String filled =
        graph.apply("Pad", clips, graph.integers(0, 0, 0, SoundPreparation.MIN_SAMPLES));
    String items = first(graph, filled, graph.integers(samples));
    String loudest = graph.apply("ReduceMax", graph.apply("Abs", items), graph.integers(0));
    // With a 1 in front, the index of the last 1 is the length, even if all is silent.
    String sounding = graph.concat(1, graph.floats(List.of(1, 1), 1), graph.apply("Sign", loudest));
    String length =
        graph.add(
            "ArgMax",
            List.of(sounding),
            OnnxAttribute.of("axis", 1),
            OnnxAttribute.of("keepdims", 0),
            OnnxAttribute.of("select_last_index", 1));
    return first(graph, items, graph.apply("Max", length, minimum));
  }

  private static String first(OnnxGraph graph, String rows, String length) {
    return graph.apply("Slice", rows, graph.integers(0), length, graph.integers(1));
  }

  private ForSounds architecture() {
    return EncoderArchitecture.of(encoder.orElseThrow(), ForSounds.class);
  }
}
