package io.trainyard.system.download;

import java.net.URI;
import java.util.Optional;

/** A bearer token that only one server may see. */
record ServerToken(URI server, String secret) {
  /** Empty for a text that no header can hold: Java would repeat it in its error message. */
  static Optional<ServerToken> of(URI server, String text) {
    return Optional.of(text.strip())
        .filter(secret -> secret.matches("\\p{Graph}+"))
        .map(secret -> new ServerToken(server, secret));
  }

  /** A redirect can lead to another server, and a proxy reads all that is not encrypted. */
  boolean maySendTo(URI address, boolean throughProxy) {
    return address.getScheme().equalsIgnoreCase(server.getScheme())
        && address.getHost().equalsIgnoreCase(server.getHost())
        && address.getPort() == server.getPort()
        && (!throughProxy || address.getScheme().equalsIgnoreCase("https"));
  }

  @Override
  public String toString() {
    return "ServerToken[" + server.getHost() + "]";
  }
}
