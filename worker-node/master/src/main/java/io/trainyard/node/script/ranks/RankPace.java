package io.trainyard.node.script.ranks;

import io.trainyard.contract.internal.facts.RankSentences;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.script.RankMetrics;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.script.ScriptJob;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds out where the time of the ranks goes. Nobody is slower than the rank that waits least, so
 * its waiting is all due to the link. Not thread-safe.
 */
final class RankPace {
  private static final long MICROS_BEFORE_VERDICT = 10_000_000;

  /** The first worker reports its load every 5 s, so these span a minute. */
  private static final int SAMPLES = 12;

  private final Deque<List<Piece.Times>> recent = new ArrayDeque<>();

  private final RankSentences words;
  private List<Piece.Times> first = List.of();
  private boolean judged;

  RankPace(ScriptJob job, List<RankPlace> places) {
    this.words = new RankSentences(Sentences.PLAIN, job, places);
  }

  /** Returns the metrics for about the last minute; none until all ranks have stepped. */
  Map<String, Double> metrics(List<Piece.Times> now) {
    recent.removeIf(earlier -> !isBase(earlier, now));
    Map<String, Double> metrics = between(recent.isEmpty() ? now : recent.getFirst(), now, 1);
    if (!now.equals(recent.peekLast())) {
      recent.add(now);
    }
    if (recent.size() > SAMPLES) {
      recent.removeFirst();
    }
    return metrics;
  }

  /** Returns once what the further computers gain. */
  Optional<String> verdict(List<Piece.Times> now) {
    first = isBase(first, now) ? first : now;
    Optional<String> verdict =
        judged ? Optional.empty() : words.verdict(between(first, now, MICROS_BEFORE_VERDICT)::get);
    judged |= verdict.isPresent();
    return verdict;
  }

  /** A further process of a rank counts from 0 again. */
  private static boolean isBase(List<Piece.Times> before, List<Piece.Times> now) {
    return !before.isEmpty()
        && IntStream.range(0, now.size())
            .allMatch(rank -> {
              long trained = before.get(rank).trainedMicros();
              return trained > 0 && trained <= now.get(rank).trainedMicros();
            });
  }

  private Map<String, Double> between(
      List<Piece.Times> before, List<Piece.Times> now, long leastMicros) {
    if (!isBase(before, now)) {
      return Map.of();
    }
    List<Double> blocked = new ArrayList<>();
    for (int rank = 0; rank < now.size(); rank++) {
      long micros = now.get(rank).trainedMicros() - before.get(rank).trainedMicros();
      if (micros < leastMicros) {
        return Map.of();
      }
      double share =
          (now.get(rank).blockedMicros() - before.get(rank).blockedMicros()) / (double) micros;
      blocked.add(Math.clamp(share, 0, 1));
    }
    return metricsOf(blocked);
  }

  /** Takes the shares of the time, from 0 to 1, in which each rank has waited for answers. */
  private Map<String, Double> metricsOf(List<Double> blocked) {
    double link = Collections.min(blocked);
    Map<String, Double> metrics = new LinkedHashMap<>();
    // Alone, the fastest rank would compute the batches of all, and wait for nobody.
    metrics.put(RankMetrics.SPEED_UP, words.units() * (1 - Collections.max(blocked)));
    metrics.put(RankMetrics.LINK, link);
    for (int rank = 0; rank < blocked.size(); rank++) {
      metrics.put(RankMetrics.waits(rank), blocked.get(rank) - link);
    }
    return metrics;
  }
}
