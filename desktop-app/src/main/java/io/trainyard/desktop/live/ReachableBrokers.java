package io.trainyard.desktop.live;

import java.net.URI;
import java.util.List;

/** Selects the brokers that this computer can reach. */
final class ReachableBrokers {
  private ReachableBrokers() {}

  /**
   * Removes loopback addresses ({@code host:port}) if the master is on another computer, because
   * here they would lead to other programs.
   */
  static List<String> fromHere(List<String> brokers, URI master) {
    return isLoopback(master.getHost())
        ? brokers
        : brokers.stream()
            .filter(broker -> !isLoopback(broker.substring(0, broker.lastIndexOf(':'))))
            .toList();
  }

  private static boolean isLoopback(String host) {
    return host.equalsIgnoreCase("localhost")
        || host.startsWith("127.")
        || host.matches("\\[?::1]?");
  }
}
