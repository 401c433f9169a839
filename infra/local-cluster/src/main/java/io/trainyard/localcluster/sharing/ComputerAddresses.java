package io.trainyard.localcluster.sharing;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the addresses at which other computers can reach this one. */
public final class ComputerAddresses {
  /** Networks of containers and virtual machines on this computer. */
  private static final Pattern VIRTUAL =
      Pattern.compile("(docker|br-|bridge1\\d\\d|virbr|vboxnet|vmnet|lxc).*");

  /** The usual names of VPNs, for those that do not call themselves point-to-point. */
  private static final Pattern VPN = Pattern.compile("(u?tun|tap|wg|ppp|ipsec|zt|tailscale).*");

  private ComputerAddresses() {}

  /** An IPv4 address with what is known of its network interface. */
  record Found(String address, String network, int index, boolean pointToPoint) {
    private int rank() {
      if (VIRTUAL.matcher(network).matches()) {
        return 2;
      }
      return pointToPoint || VPN.matcher(network).matches() ? 1 : 0;
    }
  }

  /**
   * IPv4 addresses: those of cables and Wi-Fi, of VPNs, then of containers and virtual machines.
   */
  public static List<String> ofThisComputer() throws IOException {
    List<Found> found = new ArrayList<>();
    for (NetworkInterface network : Collections.list(NetworkInterface.getNetworkInterfaces())) {
      if (network.isUp() && !network.isLoopback()) {
        for (InetAddress address : Collections.list(network.getInetAddresses())) {
          if (address instanceof Inet4Address && !address.isLinkLocalAddress()) {
            found.add(
                new Found(
                    address.getHostAddress(),
                    network.getName(),
                    network.getIndex(),
                    network.isPointToPoint()));
          }
        }
      }
    }
    return bestFirst(found);
  }

  /** The JDK lists the newest interface first, but the oldest is more likely a real one. */
  static List<String> bestFirst(List<Found> found) {
    return found.stream()
        .sorted(Comparator.comparingInt(Found::rank).thenComparingInt(Found::index))
        .map(Found::address)
        .distinct()
        .limit(GatewayAddress.MAX_HOSTS)
        .toList();
  }
}
