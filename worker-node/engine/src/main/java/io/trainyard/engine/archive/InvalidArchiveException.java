package io.trainyard.engine.archive;

import java.io.IOException;

/**
 * Signals invalid content in a zip entry. Callers wrap it in the exception for their type of file.
 */
public final class InvalidArchiveException extends IOException {
  private final String fault;

  public InvalidArchiveException(String fault) {
    super(fault);
    this.fault = fault;
  }

  public String fault() {
    return fault;
  }
}
