package io.trainyard.localcluster.sharing;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The name of a computer in a cluster: up to 40 small letters, digits and dashes. */
public final class ComputerName {
  static final int LONGEST = 40;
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

  public static String of(String host) {
    String plain =
        host.toLowerCase(Locale.ROOT)
            .replaceFirst("\\..*", "")
            .replaceAll("[^a-z0-9]+", "-")
            .replaceFirst("^-", "");
    String name = plain.substring(0, Math.min(LONGEST, plain.length())).replaceFirst("-$", "");
    return name.isEmpty() ? UNKNOWN : name;
  }

  /** Shortens a name that is too long, and adds a number to one that is taken. */
  static String free(String wanted, int longest, Predicate<String> taken) {
    return IntStream.iterate(1, number -> number + 1)
        .mapToObj(number -> number == 1 ? "" : "-" + number)
        .map(end -> wanted.substring(0, Math.min(wanted.length(), longest - end.length())) + end)
        .filter(taken.negate())
        .findFirst()
        .orElseThrow();
  }

  static boolean isValid(String name) {
    return name.matches("[a-z0-9]([a-z0-9-]{0," + (LONGEST - 2) + "}[a-z0-9])?");
  }
}
