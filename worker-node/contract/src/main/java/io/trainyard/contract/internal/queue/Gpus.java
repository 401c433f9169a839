package io.trainyard.contract.internal.queue;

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
    List<String> chosen = visible == null ? null : List.of(visible.strip().split(" *, *"));
    return csv.lines()
        .map(line -> LINE.matcher(line.strip()))
        .filter(Matcher::matches)
        .filter(
            line ->
                chosen == null || chosen.contains(line.group(1)) || chosen.contains(line.group(2)))
        .map(line -> new Gpu(line.group(1), Words.safe(line.group(3)), bytes(line.group(4))))
        .limit(ScriptLimits.MAX_GPUS)
        .toList();
  }

  private static long bytes(@Nullable String mebibytes) {
    return mebibytes == null ? 0 : Long.parseLong(mebibytes) << 20;
  }
}
