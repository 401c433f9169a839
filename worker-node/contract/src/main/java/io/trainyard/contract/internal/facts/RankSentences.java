package io.trainyard.contract.internal.facts;

import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.RankMetrics;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Words what the ranks of a script gain, for its output, its facts and its page.
 *
 * @param job one with ranks
 * @param places the workers of one attempt
 */
public record RankSentences(Sentences sentences, ScriptJob job, List<RankPlace> places) {
  /** Below this gain, the further computers are not worth their trouble. */
  private static final double NO_GAIN = 1.05;

  private static final double NOTABLE_WAIT = 0.1;
  private static final double CROWDED_LINK = 0.3;

  /** Returns empty unless the last attempt has been one of a script with ranks. */
  public static Optional<RankSentences> of(RunView run, Sentences sentences) {
    ScriptView script = run.script();
    ScriptJob job = script == null ? null : script.spec().job();
    List<RankPlace> places = run.attempts().isEmpty() ? null : run.attempts().getLast().places();
    return job == null || job.ranks() == null || places == null || places.isEmpty()
        ? Optional.empty()
        : Optional.of(new RankSentences(sentences, job, places));
  }

  public RankOptions ranks() {
    return Objects.requireNonNull(job.ranks());
  }

  /** Returns the computer of each rank. */
  public List<String> computers() {
    return places.stream()
        .flatMap(place -> Collections.nCopies(ranks().processes(), place.computer()).stream())
        .toList();
  }

  /** Counts the GPUs, or else the computers: the ranks of a computer only divide its cores. */
  public int units() {
    return job.gpus() > 0 ? computers().size() : (int) computers().stream().distinct().count();
  }

  /**
   * Returns empty until the gain has been measured.
   *
   * @param latest the value of each of the {@link RankMetrics}
   */
  public Optional<String> verdict(Function<String, @Nullable Double> latest) {
    Double gain = latest.apply(RankMetrics.SPEED_UP);
    Double link = latest.apply(RankMetrics.LINK);
    if (gain == null || link == null) {
      return Optional.empty();
    }
    List<String> parts = new ArrayList<>();
    parts.add(units() == 1 ? sentences.get("ranks.alone") : gain(gain));
    parts.add(sentences.get("ranks.link", sentences.numbers().percent(link)));
    slowest(latest).ifPresent(parts::add);
    if (link > CROWDED_LINK && !ranks().saveTraffic() && units() > 1) {
      parts.add(sentences.get("ranks.crowded"));
    }
    return Optional.of(String.join(" ", parts));
  }

  private String gain(double gain) {
    String times = sentences.get("ranks.gain", units(), job.gpus(), factor(gain, sentences));
    return gain >= NO_GAIN
        ? times
        : times + " " + sentences.get("ranks.noGain", job.gpus(), Math.floor(gain));
  }

  private Optional<String> slowest(Function<String, @Nullable Double> latest) {
    List<Double> waits =
        IntStream.range(0, computers().size())
            .mapToObj(rank -> Objects.requireNonNullElse(latest.apply(RankMetrics.waits(rank)), 0d))
            .toList();
    int slowest = waits.indexOf(Collections.min(waits));
    return Optional.of(Collections.max(waits))
        .filter(longest -> longest > NOTABLE_WAIT)
        .map(sentences.numbers()::percent)
        .map(share -> sentences.get("ranks.slowest", share, slowest, computers().get(slowest)));
  }

  /** Words a value with its unit; empty unless the name is one of the {@link RankMetrics}. */
  static Optional<String> value(String name, double value, Sentences sentences) {
    return RankMetrics.quantity(name)
        .filter(_ -> Double.isFinite(value))
        .map(quantity ->
            switch (quantity) {
              case "link", "waits", "processors" -> sentences.numbers().percent(value);
              case "memory" -> sentences.numbers().bytes(Math.round(1e6 * value));
              case "speed_up" -> sentences.get("ranks.times", factor(value, sentences));
              default -> null;
            });
  }

  private static String factor(double gain, Sentences sentences) {
    return sentences.numbers().fixed(gain, gain < 1 ? 2 : 1);
  }
}
