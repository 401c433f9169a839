package io.trainyard.node.script.ranks;

import io.trainyard.contract.script.RankMetrics;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.script.ScriptJob;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Finds out where the time of the ranks goes. Nobody is slower than the rank that waits least, so
 * its waiting is all due to the link. Not thread-safe.
 */
final class RankPace {
  private static final long MICROS_BEFORE_VERDICT = 10_000_000;

  /** The first worker reports its load every 5 s, so these span a minute. */
  private static final int SAMPLES = 12;

  /** Below this gain, the further computers are not worth their trouble. */
  private static final double NO_GAIN = 1.05;

  private final Deque<List<Piece.Times>> recent = new ArrayDeque<>();

  /** The computers or GPUs that work together. */
  private final int units;

  private final String alone;
  private final boolean savesTraffic;
  private List<Piece.Times> first = List.of();
  private boolean judged;

  /** The shares of the time, from 0 to 1, in which each rank has waited for answers. */
  private record Shares(List<Double> blocked) {
    double link() {
      return Collections.min(blocked);
    }

    /** Alone, the fastest rank would compute the batches of all, and wait for nobody. */
    double gain(int units) {
      return units * (1 - Collections.max(blocked));
    }
  }

  RankPace(ScriptJob job, RankOptions ranks, List<RankPlace> places) {
    int computers = (int) places.stream().map(RankPlace::computer).distinct().count();
    // The ranks of one computer only divide its cores.
    this.units = job.gpus() > 0 ? ranks.worldSize() : computers;
    this.alone = job.gpus() > 0 ? "GPU" : "computer";
    this.savesTraffic = ranks.saveTraffic();
  }

  /** Returns the metrics for about the last minute; none until all ranks have stepped. */
  Map<String, Double> metrics(List<Piece.Times> now) {
    Map<String, Double> metrics = new LinkedHashMap<>();
    recent.removeIf(earlier -> !isBase(earlier, now));
    Optional<Shares> shares = between(recent.isEmpty() ? now : recent.getFirst(), now, 1);
    shares.ifPresent(it -> {
      metrics.put(RankMetrics.LINK, it.link());
      metrics.put(RankMetrics.SPEED_UP, it.gain(units));
      for (int rank = 0; rank < now.size(); rank++) {
        metrics.put(RankMetrics.waits(rank), it.blocked().get(rank) - it.link());
      }
    });
    if (!now.equals(recent.peekLast())) {
      recent.add(now);
    }
    if (recent.size() > SAMPLES) {
      recent.removeFirst();
    }
    return metrics;
  }

  /** Returns once what the further computers gain. */
  Optional<String> verdict(List<Piece.Times> now, IntFunction<String> names) {
    first = isBase(first, now) ? first : now;
    Optional<Shares> shares = between(first, now, MICROS_BEFORE_VERDICT).filter(_ -> !judged);
    judged |= shares.isPresent();
    return shares.map(it -> gain(it) + " " + causes(it, names));
  }

  private String gain(Shares shares) {
    double gain = shares.gain(units);
    if (units == 1) {
      return "All ranks share one computer, so they are no faster than one process.";
    }
    String times =
        String.format(
            Locale.ROOT,
            "%d %ss work through the data about %.2g times as fast as one.",
            units,
            alone,
            gain);
    return gain >= NO_GAIN
        ? times
        : times + " One " + alone + " alone would be " + (gain < 1 ? "faster." : "as fast.");
  }

  private String causes(Shares shares, IntFunction<String> names) {
    double waiting = Collections.max(shares.blocked()) - shares.link();
    String link =
        "The exchange takes %d %% of the time.".formatted(Math.round(100 * shares.link()));
    String slowest =
        " Others wait up to %d %% of it for %s."
            .formatted(
                Math.round(100 * waiting), names.apply(shares.blocked().indexOf(shares.link())));
    boolean crowded = shares.link() > 0.3 && !savesTraffic && units > 1;
    return link
        + (waiting > 0.1 ? slowest : "")
        + (crowded ? " --save-traffic sends less, but changes the training." : "");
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

  private static Optional<Shares> between(
      List<Piece.Times> before, List<Piece.Times> now, long leastMicros) {
    if (!isBase(before, now)) {
      return Optional.empty();
    }
    List<Double> blocked = new ArrayList<>();
    for (int rank = 0; rank < now.size(); rank++) {
      long micros = now.get(rank).trainedMicros() - before.get(rank).trainedMicros();
      if (micros < leastMicros) {
        return Optional.empty();
      }
      double share =
          (now.get(rank).blockedMicros() - before.get(rank).blockedMicros()) / (double) micros;
      blocked.add(Math.clamp(share, 0, 1));
    }
    return Optional.of(new Shares(blocked));
  }
}
