package io.trainyard.engine.encoder;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.encoder.EncoderArchitecture.ForTexts;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** Computes the embeddings of texts with a pretrained encoder. Thread-safe. */
final class SentenceEncoder implements AutoCloseable {
  /** A text is padded to a multiple of this length, so other texts cannot affect its embedding. */
  private static final int LENGTH_STEP = 4;

  /** This many tokens are enough for matrix products to reach their full speed. */
  private static final int TOKENS_IN_BATCH = 384;

  private final Tokenizer tokenizer;
  private final EncoderSession session;

  private SentenceEncoder(Tokenizer tokenizer, EncoderSession session) {
    this.tokenizer = tokenizer;
    this.session = session;
  }

  static SentenceEncoder open(Encoder encoder, WeightsSource weights) throws IOException {
    OnnxGraph graph = OnnxGraph.forEncoders();
    GraphWeights file = GraphWeights.referredToBy(graph, weights, encoder);
    String ids = EncoderSession.input(graph, TensorType.INT64, List.of(OnnxGraph.ANY_LENGTH));
    Tokenizer tokenizer =
        new Tokenizer(weights.path(encoder.files().get(1)), TextEmbedding.maxTokens(encoder));
    try {
      return new SentenceEncoder(
          tokenizer, EncoderSession.open(file, add(encoder, file, ids), encoder.embeddingSize()));
    } catch (IOException | RuntimeException e) {
      tokenizer.close();
      throw e;
    }
  }

  /** Adds the encoder to the graph of its weights, and returns the embeddings. */
  static String add(Encoder encoder, GraphWeights weights, String ids) {
    String pooled = EncoderArchitecture.of(encoder, ForTexts.class).graph().add(weights, ids);
    return new EncoderLayers(weights).l2Normalize(pooled, Math.sqrt(encoder.embeddingSize()));
  }

  /** Texts of the same padded length go through the encoder together. */
  float[][] embed(List<String> texts) {
    List<long[]> ids = texts.stream().map(text -> padded(tokenizer.ids(text))).toList();
    float[][] embeddings = new float[texts.size()][];
    List<Integer> lengths = ids.stream().map(text -> text.length).toList();
    List<List<Integer>> batches = LengthBuckets.of(lengths, length -> length, TOKENS_IN_BATCH);
    ComputeThreads.shared().forEach(batches.size(), i -> embed(batches.get(i), ids, embeddings));
    return embeddings;
  }

  private void embed(List<Integer> batch, List<long[]> ids, float[][] into) {
    float[][] embeddings = session.run(batch.stream().map(ids::get).toArray(long[][]::new));
    for (int i = 0; i < batch.size(); i++) {
      into[batch.get(i)] = embeddings[i];
    }
  }

  private static long[] padded(long[] ids) {
    long[] padded = Arrays.copyOf(ids, (ids.length + LENGTH_STEP - 1) / LENGTH_STEP * LENGTH_STEP);
    Arrays.fill(padded, ids.length, padded.length, BertGraph.PADDING);
    return padded;
  }

  @Override
  public void close() {
    try (tokenizer) {
      session.close();
    }
  }
}
