package io.trainyard.engine.encoder;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.engine.natives.LoadFailure;
import java.util.Optional;

/** A native library of the encoders cannot be loaded, so this process cannot use them. */
public final class EncoderUnavailableException extends TrainyardException {
  private final transient LoadFailure failure;

  EncoderUnavailableException(String library, LoadFailure failure, Throwable cause) {
    super(
        ErrorCode.INTERNAL,
        "Pretrained encoders need %s, which cannot be loaded on %s %s: %s. Or train with --encoder none."
            .formatted(
                library,
                System.getProperty("os.name"),
                System.getProperty("os.arch"),
                failure.text()),
        cause);
    this.failure =
        new LoadFailure(library + " does not load: " + failure.reason(), failure.remedy());
  }

  /** Loads the native libraries of the encoders, and returns the failure if there is one. */
  public static Optional<LoadFailure> tryLibraries() {
    try {
      var _ = EncoderSession.runtime();
      Tokenizer.loadLibrary();
      return Optional.empty();
    } catch (EncoderUnavailableException e) {
      return Optional.of(e.failure);
    }
  }
}
