package io.trainyard.engine.encoder;

import io.trainyard.contract.encoder.Encoder;

/** The graph and the cost of a pretrained encoder. */
sealed interface EncoderArchitecture {
  /** This is the only place where the engine lists all encoders. */
  private static EncoderArchitecture of(Encoder encoder) {
    return switch (encoder) {
      case DINOV2_SMALL -> Dinov2Graph.SMALL;
      case RESNET18 -> ResNetGraph.RESNET18;
      case MINILM -> BertGraph.MINILM;
      case MULTILINGUAL_MINILM -> BertGraph.MULTILINGUAL_MINILM;
      case CHRONOS_2 -> ChronosGraph.CHRONOS_2;
      case WHISPER_TINY -> WhisperGraph.TINY;
    };
  }

  /** Throws an IllegalArgumentException if the encoder takes another kind of data. */
  static <T extends EncoderArchitecture> T of(Encoder encoder, Class<T> wanted) {
    EncoderArchitecture architecture = of(encoder);
    if (!wanted.isInstance(architecture)) {
      throw new IllegalArgumentException(encoder.key() + " cannot take these items");
    }
    return wanted.cast(architecture);
  }

  /**
   * An encoder of pictures.
   *
   * @param sideStep the sides of a picture must be multiples of this many pixels
   * @param gigaflops the cost of a square picture
   */
  record ForPictures(int sideStep, int itemsPerJob, double gigaflops, PictureGraph graph)
      implements EncoderArchitecture {}

  /**
   * A transformer of texts.
   *
   * @param maxTokens the maximum length of a text, as the publisher gives it
   */
  record ForTexts(int layers, int maxTokens, TokenGraph graph) implements EncoderArchitecture {}

  /**
   * An encoder of log-mel spectrograms.
   *
   * @param gigaflops the cost of a second of sound
   */
  record ForSounds(double gigaflops, TokenGraph graph) implements EncoderArchitecture {}

  /** A forecaster. */
  record ForSeries(TokenGraph graph) implements EncoderArchitecture {}

  /** Adds an encoder to the graph of its weights, and returns the embeddings of the pictures. */
  interface PictureGraph {
    String add(GraphWeights weights, String normalised, int rows, int columns);
  }

  /**
   * Adds a model that reads the tokens of texts or series, or the frames of sounds, and returns its
   * output.
   */
  interface TokenGraph {
    String add(GraphWeights weights, String tokens);
  }
}
