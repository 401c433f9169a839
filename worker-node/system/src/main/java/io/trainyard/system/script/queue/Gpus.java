package io.trainyard.system.script.queue;

import io.trainyard.contract.cluster.ScriptOffer.Gpu;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.script.ScriptLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Asks nvidia-smi for the GPUs of this computer. */
public final class Gpus {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Pattern LINE =
      Pattern.compile("(\\d{1,3}), *(\\S+), *(.{1,100}), *(?:(\\d{1,9})|\\[.*])");

  private Gpus() {}

  /** Returns none without a working driver. The variable CUDA_VISIBLE_DEVICES limits them. */
  public static List<Gpu> find(Map<String, String> environment) {
    Optional<Path> program = Programs.find("nvidia-smi", environment);
    try {
      return program.isEmpty()
          ? List.of()
          : parse(
              Programs.output(
                  new ProcessBuilder(
                      program.get().toString(),
                      "--query-gpu=index,uuid,name,memory.total",
                      "--format=csv,noheader,nounits"),
                  TIMEOUT),
              environment.get("CUDA_VISIBLE_DEVICES"));
    } catch (IOException e) {
      System.getLogger(Gpus.class.getName())
          .log(System.Logger.Level.WARNING, "Scripts get no GPUs: " + e.getMessage());
      return List.of();
    }
  }

  static List<Gpu> parse(String csv, @Nullable String visible) {
    List<Matcher> cards =
        csv.lines().map(line -> LINE.matcher(line.strip())).filter(Matcher::matches).toList();
    Stream<Gpu> chosen =
        visible == null || cards.isEmpty()
            ? cards.stream().map(Gpus::gpu)
            : Stream.of(visible.strip().split(" *, *"))
                .map(entry -> named(entry, cards))
                .takeWhile(named -> named.size() == 1)
                .flatMap(List::stream);
    return chosen.distinct().limit(ScriptLimits.MAX_GPUS).toList();
  }

  /** CUDA takes an index, the start of a UUID or a MIG device, and stops at any other entry. */
  private static List<Gpu> named(String entry, List<Matcher> cards) {
    if (entry.matches("MIG-[\\w/-]{1,80}")) {
      return List.of(new Gpu(entry, "MIG device", 0));
    }
    return cards.stream()
        .filter(card ->
            card.group(1).equals(entry)
                || (entry.startsWith("GPU-") && card.group(2).startsWith(entry)))
        .map(Gpus::gpu)
        .toList();
  }

  private static Gpu gpu(Matcher card) {
    return new Gpu(card.group(1), Words.safe(card.group(3)), bytes(card.group(4)));
  }

  private static long bytes(@Nullable String mebibytes) {
    return mebibytes == null ? 0 : Long.parseLong(mebibytes) << 20;
  }
}
