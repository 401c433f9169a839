package io.trainyard.engine.encoder;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;

/** A native library of the encoders cannot be loaded, so this process cannot use them. */
public final class EncoderUnavailableException extends TrainyardException {
  private static final long serialVersionUID = 1L;

  EncoderUnavailableException(String library, Throwable cause) {
    super(
        ErrorCode.INTERNAL,
        ("Pretrained encoders need %s, which cannot be loaded on %s %s (%s); check that the folder"
                + " to which it is unpacked is writable and allows execution, or train with"
                + " --encoder none.")
            .formatted(
                library, System.getProperty("os.name"), System.getProperty("os.arch"), why(cause)),
        cause);
  }

  private static String why(Throwable error) {
    Throwable cause = error.getCause();
    return cause == null ? String.valueOf(error.getMessage()) : why(cause);
  }
}
