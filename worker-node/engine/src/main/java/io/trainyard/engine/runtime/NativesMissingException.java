package io.trainyard.engine.runtime;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;

/** Signals that ND4J's native library cannot be loaded, so this process cannot train or predict. */
public final class NativesMissingException extends TrainyardException {
  public NativesMissingException(Throwable cause) {
    super(
        ErrorCode.INTERNAL,
        "ND4J's native library cannot be loaded on "
            + System.getProperty("os.name")
            + " "
            + System.getProperty("os.arch")
            + " ("
            + cause.getMessage()
            + "). It is unpacked to the folder in org.bytedeco.javacpp.cachedir, which must"
            + " be writable and allow execution. Trainyard must have been built on this platform.",
        cause);
  }
}
