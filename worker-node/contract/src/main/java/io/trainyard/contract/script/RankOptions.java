package io.trainyard.contract.script;

import java.util.List;
import java.util.regex.Pattern;

/**
 * How a queued script runs as several ranks of {@code torch.distributed}.
 *
 * @param processes the ranks of each worker; as many as it has GPUs, if it has any
 * @param restarts how often the run may still resume by itself after the loss of a worker
 * @param saveTraffic whether Trainyard may change how the gradients are averaged
 */
public record RankOptions(int workers, int processes, int restarts, boolean saveTraffic) {
  /** The hub has one bit of an int for each. */
  public static final int MAX_RANKS = 32;

  public static final int MAX_RESTARTS = 100;

  private static final Pattern LAUNCHER =
      Pattern.compile(
          "(\\S*[/\\\\])?(torchrun|deepspeed|mpirun|accelerate launch|fabric run"
              + "|python[\\d.]* -m torch\\.distributed\\.(run|launch))( .*)?",
          Pattern.DOTALL);

  public RankOptions {
    ScriptLimits.require(
        workers >= 1 && processes >= 1 && (long) workers * processes <= MAX_RANKS,
        "workers",
        "A script can have 1 to " + MAX_RANKS + " ranks: one for each worker, or for each GPU.");
    ScriptLimits.require(
        restarts >= 0 && restarts <= MAX_RESTARTS,
        "restarts",
        "A script can have 0 to " + MAX_RESTARTS + " restarts.");
  }

  /** Takes the GPUs of each worker. */
  public static RankOptions of(int workers, int gpus, int restarts, boolean saveTraffic) {
    return new RankOptions(workers, Math.max(1, gpus), restarts, saveTraffic);
  }

  public int worldSize() {
    return workers * processes;
  }

  /** Returns the first rank of the worker at this place, which counts from 0. */
  public int firstRank(int place) {
    return place * processes;
  }

  /** Each has a share of its own, or a fast worker could take the place of another's checkpoint. */
  public int filesOfFurtherWorker() {
    return ScriptLimits.MAX_FILES_OF_FURTHER_RANKS / Math.max(1, workers - 1);
  }

  public RankOptions afterRestart(int availableWorkers) {
    return new RankOptions(
        Math.min(workers, availableWorkers), processes, restarts - 1, saveTraffic);
  }

  /** Whether the command would start ranks of its own in each worker. */
  public static boolean hasLauncher(List<String> command) {
    return LAUNCHER.matcher(String.join(" ", command)).matches();
  }

  public static void checkCommand(List<String> command) {
    ScriptLimits.require(
        !hasLauncher(command),
        "command",
        "With several workers, Trainyard starts the ranks itself. Put python in the place of the launcher and its options, as in `python train.py`.");
  }
}
