package io.trainyard.localcluster.sharing;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the addresses at which other computers can reach this one. */
public final class ComputerAddresses {
  /** Networks of containers and virtual machines on this computer. */
  private static final Pattern VIRTUAL = Pattern.compile("(docker|br-|virbr|vboxnet|vmnet|lxc).*");

  private ComputerAddresses() {}

  /** IPv4 addresses; those of containers and virtual machines come last. */
  public static List<String> ofThisComputer() throws IOException {
    List<String> real = new ArrayList<>();
    List<String> virtual = new ArrayList<>();
    for (NetworkInterface network : Collections.list(NetworkInterface.getNetworkInterfaces())) {
      if (network.isUp() && !network.isLoopback()) {
        List<String> found = VIRTUAL.matcher(network.getName()).matches() ? virtual : real;
        for (InetAddress address : Collections.list(network.getInetAddresses())) {
          if (address instanceof Inet4Address && !address.isLinkLocalAddress()) {
            found.add(address.getHostAddress());
          }
        }
      }
    }
    real.addAll(virtual);
    return real;
  }
}
