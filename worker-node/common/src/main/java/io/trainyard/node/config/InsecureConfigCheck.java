package io.trainyard.node.config;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** Rejects combinations of settings that are not secure. */
final class InsecureConfigCheck {
  private InsecureConfigCheck() {}

  static void check(NodeConfig config) {
    boolean loopback = isLoopback(config.http().host());
    if (!loopback && config.http().exposure() != Exposure.CONTAINER) {
      throw new ConfigException(
          "trainyard.http.host is "
              + config.http().host()
              + ", which other machines can reach. A node must listen on a loopback address such as"
              + " 127.0.0.1, because it does not support TLS; put a TLS proxy in front of it.");
    }
    boolean open = config.auth() == AuthMode.NONE;
    if (open && (!loopback || config.http().exposure() != Exposure.LOOPBACK)) {
      throw new ConfigException(
          "trainyard.auth can be none only if trainyard.http.host is a loopback address and"
              + " trainyard.http.exposure is loopback.");
    }
  }

  private static boolean isLoopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      throw new ConfigException(
          "trainyard.http.host is " + host + ", which is not an address of this machine.", e);
    }
  }
}
