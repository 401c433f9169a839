package io.trainyard.desktop.page.services;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.desktop.cluster.ClusterAddress;
import java.net.URI;
import java.util.List;
import java.util.OptionalDouble;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The cache hit rate of Redis, computed from the metrics of all nodes since their start. */
final class CacheHitRate {
  private static final Pattern COUNTER =
      Pattern.compile(
          "^trainyard_cache_(hits|misses)_total(?:\\{[^}]*})? ([0-9.eE+]+)", Pattern.MULTILINE);

  private CacheHitRate() {}

  /** The hit rate of all reachable nodes; empty without requests. Blocks. */
  static OptionalDouble of(ClusterAddress cluster) {
    return rate(cluster.nodes().stream().map(node -> metrics(cluster, node)).toList());
  }

  private static String metrics(ClusterAddress cluster, URI node) {
    try {
      return cluster.clientFor(node).cluster().metrics();
    } catch (TrainyardException e) {
      // An unreachable node contributes nothing.
      return "";
    }
  }

  /** The hit rate, 0 to 1, from metrics in Prometheus format. */
  static OptionalDouble rate(List<String> metrics) {
    double hits = 0;
    double all = 0;
    for (String text : metrics) {
      for (MatchResult counter : COUNTER.matcher(text).results().toList()) {
        double count = Double.parseDouble(counter.group(2));
        all += count;
        hits += counter.group(1).equals("hits") ? count : 0;
      }
    }
    return all == 0 ? OptionalDouble.empty() : OptionalDouble.of(hits / all);
  }
}
