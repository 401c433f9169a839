package io.trainyard.contract.encoder;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An encoder, and whether the cluster has its weights.
 *
 * @param name its value of the hyperparameter {@code encoder}
 * @param licence an SPDX name
 * @param bytes the size of all its files
 * @param doneBytes how many of them the current state has dealt with
 * @param error why the weights could not be fetched; null unless the state is FAILED
 * @param retry set while the download waits for its next try
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EncoderView(
    String name,
    Encoder.Input input,
    String licence,
    List<WeightsFile> files,
    long bytes,
    State state,
    long doneBytes,
    @Nullable String error,
    @Nullable DownloadRetry retry) {
  /** Where the weights are. */
  public enum State {
    MISSING,
    /** The master downloads them, or looks for them in a folder. */
    DOWNLOADING,
    /** The master has the files and writes them to Cassandra. */
    STORING,
    STORED,
    /** The last fetch has failed or was cancelled. */
    FAILED;

    /** Returns whether a fetch is under way. */
    public boolean isFetching() {
      return this == DOWNLOADING || this == STORING;
    }
  }

  public EncoderView {
    files = List.copyOf(files);
  }

  public EncoderView withRetry(@Nullable DownloadRetry next) {
    return new EncoderView(name, input, licence, files, bytes, state, doneBytes, error, next);
  }

  public static EncoderView of(
      Encoder encoder, State state, long doneBytes, @Nullable String error) {
    return new EncoderView(
        encoder.key(),
        encoder.input(),
        encoder.licence(),
        encoder.files(),
        encoder.bytes(),
        state,
        doneBytes,
        error,
        null);
  }
}
