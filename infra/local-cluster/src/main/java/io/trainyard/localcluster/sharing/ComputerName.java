package io.trainyard.localcluster.sharing;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Map;

/** The name of a computer in a cluster: up to 40 small letters, digits and dashes. */
public final class ComputerName {
  private static final int LONGEST = 40;
  private static final String UNKNOWN = "computer";

  private ComputerName() {}

  public static String ofThisComputer(Map<String, String> environment) {
    String host = environment.getOrDefault("HOSTNAME", "");
    if (host.isEmpty()) {
      try {
        host = InetAddress.getLocalHost().getHostName();
      } catch (UnknownHostException e) {
        host = UNKNOWN;
      }
    }
    return of(host);
  }

  static String of(String host) {
    String plain =
        host.toLowerCase(Locale.ROOT)
            .replaceFirst("\\..*", "")
            .replaceAll("[^a-z0-9]+", "-")
            .replaceFirst("^-", "");
    String name = plain.substring(0, Math.min(LONGEST, plain.length())).replaceFirst("-$", "");
    return name.isEmpty() ? UNKNOWN : name;
  }

  static String numbered(String name, int number) {
    String ending = "-" + number;
    return name.substring(0, Math.min(name.length(), LONGEST - ending.length())) + ending;
  }

  static boolean isValid(String name) {
    return name.matches("[a-z0-9]([a-z0-9-]{0," + (LONGEST - 2) + "}[a-z0-9])?");
  }
}
