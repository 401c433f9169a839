package io.trainyard.localcluster.sharing;

import java.net.InetSocketAddress;

final class HostPort {
  private HostPort() {}

  static InetSocketAddress parse(String text) {
    int colon = text.lastIndexOf(':');
    return new InetSocketAddress(
        text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
  }
}
