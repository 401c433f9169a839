package io.trainyard.node.http;

import java.io.IOException;

/** The client has disconnected or stopped reading before its response was complete. */
public final class ClientDisconnectedException extends IOException {
  public ClientDisconnectedException(String sentence) {
    super(sentence);
  }
}
