package io.trainyard.contract.encoder;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The pretrained networks that turn a picture, a text or a clip into an embedding, on which an MLP
 * is then trained, or that forecast series. Stored models name them by {@link #key}, so neither a
 * key nor its files may ever change.
 */
@SuppressWarnings("ImmutableEnumChecker") // Nothing changes the lists.
public enum Encoder {
  DINOV2_SMALL("dinov2-small", Input.PICTURES, 384, EncoderFiles.DINOV2_SMALL),
  RESNET18("resnet18", Input.PICTURES, 512, EncoderFiles.RESNET18),
  MINILM("minilm", Input.TEXTS, 384, EncoderFiles.MINILM),
  MULTILINGUAL_MINILM("multilingual-minilm", Input.TEXTS, 384, EncoderFiles.MULTILINGUAL_MINILM),
  CHRONOS_2("chronos-2", Input.SERIES, 0, EncoderFiles.CHRONOS_2),
  WHISPER_TINY("whisper-tiny", Input.SOUNDS, 4 * 384, EncoderFiles.WHISPER_TINY);

  /** The value of the hyperparameter {@code encoder} for a network that is trained from scratch. */
  public static final String NONE = "none";

  /** What an encoder takes. */
  public enum Input {
    PICTURES,
    TEXTS,
    SERIES,
    SOUNDS
  }

  private final String key;
  private final Input input;
  private final int embeddingSize;
  private final List<WeightsFile> files;

  Encoder(String key, Input input, int embeddingSize, List<WeightsFile> files) {
    this.key = key;
    this.input = input;
    this.embeddingSize = embeddingSize;
    this.files = files;
  }

  /** The encoder with this key; empty for {@value #NONE} and for unknown keys. */
  public static Optional<Encoder> find(String key) {
    return Stream.of(values()).filter(encoder -> encoder.key.equals(key)).findFirst();
  }

  /** Like {@link #find}, but throws a problem that lists the encoders. */
  public static Encoder parse(String key) {
    List<String> keys = Stream.of(values()).map(Encoder::key).toList();
    return find(key)
        .orElseThrow(() ->
            TrainyardException.ofField(
                ErrorCode.INVALID_REQUEST,
                "encoder",
                "\"%s\" is no encoder; there are %s."
                    .formatted(Words.printable(key), Words.all(keys, "and"))));
  }

  /** Returns the encoder of a run; empty if it trains from scratch. */
  public static Optional<Encoder> of(Hyperparameters settings) {
    return find(String.valueOf(settings.additional().get(HyperparameterCatalog.ENCODER.key())));
  }

  /** The encoder whose embeddings the network of a run receives. */
  public static Optional<Encoder> inFrontOf(Hyperparameters settings) {
    return of(settings).filter(encoder -> !encoder.forecasts());
  }

  /** Its value of the hyperparameter {@code encoder}. */
  public String key() {
    return key;
  }

  public Input input() {
    return input;
  }

  /** Whether it forecasts beside the MLP, whose inputs and defaults are then those without it. */
  public boolean forecasts() {
    return input == Input.SERIES;
  }

  /** Returns whether it can be fine-tuned. */
  public boolean isTunable() {
    return this == DINOV2_SMALL || this == MINILM || this == MULTILINGUAL_MINILM;
  }

  /** How many numbers it gives for one picture, text or clip; 0 for series. */
  public int embeddingSize() {
    return embeddingSize;
  }

  /** The size of all its files. */
  public long bytes() {
    return files.stream().mapToLong(WeightsFile::bytes).sum();
  }

  /** About how much the encoder of a run adds to the export of its model; 0 without one. */
  public static long bytesInExport(Hyperparameters settings) {
    // The file of Whisper also has its decoder, which is not used.
    return inFrontOf(settings).map(it -> it == WHISPER_TINY ? 33_000_000 : it.bytes()).orElse(0L);
  }

  /** The SPDX name of the licence under which its publisher offers it. */
  public String licence() {
    return switch (this) {
      case DINOV2_SMALL, RESNET18, MINILM, MULTILINGUAL_MINILM, CHRONOS_2, WHISPER_TINY ->
          "Apache-2.0";
    };
  }

  /** The weights first, then the tokenizer if it has one. */
  public List<WeightsFile> files() {
    return files;
  }
}
