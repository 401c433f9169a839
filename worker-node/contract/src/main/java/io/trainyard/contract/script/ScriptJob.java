package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a computer needs to run a queued script.
 *
 * @param folder the id of the zip file with the script's folder
 * @param data the id of the zip file with its data; null without
 * @param dataPath where in the folder the script finds the data; null for "data"
 * @param bytes the sizes of the zip files by their ids, which the master fills in
 * @param env the variables that its person passes; answers have "***" for each value
 * @param ranks null for a script that runs by itself. With them, {@code gpus} is for each worker
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptJob(
    String folder,
    @Nullable String data,
    int gpus,
    @Nullable String dataPath,
    @Nullable Map<String, Long> bytes,
    @Nullable Map<String, String> env,
    @Nullable RankOptions ranks) {
  /** The variable that keeps Trainyard's hooks out of a script's Python. */
  public static final Map<String, String> NO_HOOKS = Map.of("TRAINYARD_FOLLOW", "0");

  /** The entry of the folder's zip file that the run keeps as {@link ScriptFile#CHANGES}. */
  public static final String CHANGES_ENTRY = ".trainyard-changes.diff";

  private static final int MAX_ENV_LENGTH = 32_000;
  private static final String RESERVED =
      "(?i)TRAINYARD_.*|HOME|PATH|CUDA_(VISIBLE_DEVICES|DEVICE_ORDER)";

  public ScriptJob {
    ScriptLimits.require(isHash(folder), "folder", "The folder must be the id of an archive.");
    ScriptLimits.require(
        data == null || isHash(data), "data", "The data must be the id of an archive.");
    ScriptLimits.require(
        gpus >= 0 && gpus <= ScriptLimits.MAX_GPUS,
        "gpus",
        "A script can have 0 to " + ScriptLimits.MAX_GPUS + " GPUs.");
    ScriptLimits.require(
        ranks == null || gpus == 0 || ranks.processes() == gpus,
        "ranks",
        "A worker with GPUs has one process for each.");
    if (dataPath != null) {
      ScriptFile.checkName(dataPath);
    }
    bytes = bytes == null ? null : Collections.unmodifiableMap(new TreeMap<>(bytes));
    env = env == null || env.isEmpty() ? null : checked(env);
  }

  /** No refusal repeats a value, or a name that may be a mistyped value. */
  public static Map<String, String> checked(Map<String, String> env) {
    env.forEach((name, value) -> {
      ScriptLimits.require(
          name.matches("[A-Za-z_]\\w*") && value != null && value.indexOf(0) < 0,
          "env",
          "A variable needs a name of letters, digits and _, and a text as its value.");
      ScriptLimits.require(
          !name.matches(RESERVED) || value.equals(NO_HOOKS.get(name)),
          "env",
          "Trainyard sets " + name + " itself.");
    });
    ScriptLimits.require(
        env.toString().length() <= MAX_ENV_LENGTH,
        "env",
        "The variables can have 32,000 characters together.");
    return Collections.unmodifiableMap(new TreeMap<>(env));
  }

  public Map<String, String> variables() {
    return env == null ? Map.of() : env;
  }

  public ScriptJob with(@Nullable RankOptions other) {
    return new ScriptJob(folder, data, gpus, dataPath, bytes, env, other);
  }

  /** The same job with all of its ranks and GPUs on one worker. */
  public ScriptJob onOneWorker() {
    if (ranks == null) {
      return this;
    }
    var all = new RankOptions(1, ranks.worldSize(), ranks.restarts(), ranks.saveTraffic());
    return new ScriptJob(folder, data, gpus * ranks.workers(), dataPath, bytes, env, all);
  }

  ScriptJob masked() {
    Map<String, String> names = new TreeMap<>(variables());
    names.replaceAll((name, value) -> NO_HOOKS.getOrDefault(name, Secrets.MASK));
    return new ScriptJob(folder, data, gpus, dataPath, bytes, names, ranks);
  }

  @Override
  public String toString() {
    return "ScriptJob[folder=%s, data=%s, env=%s]".formatted(folder, data, variables().keySet());
  }

  private static boolean isHash(@Nullable String id) {
    return id != null && id.matches("[0-9a-f]{64}");
  }

  /** The ids of its zip files. */
  public Stream<String> archives() {
    return Stream.concat(Stream.of(folder), Stream.ofNullable(data));
  }
}
