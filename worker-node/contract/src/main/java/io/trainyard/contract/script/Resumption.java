package io.trainyard.contract.script;

import java.util.List;

/**
 * The latest resume of a script, and what it has kept of the earlier attempts.
 *
 * @param afterAttempt the attempts up to this one can no longer report
 * @param addedArguments how many words at the end of the command a resume has added
 * @param sequence the master adds it to the numbers of later batches, which begin at 1 again
 * @param earlier at most {@link #MAX_EARLIER}, the oldest first
 * @param keys hashes of the idempotency keys of the latest resumes, this one last
 */
public record Resumption(
    int afterAttempt,
    int addedArguments,
    long sequence,
    Steps steps,
    List<Earlier> earlier,
    List<String> keys) {
  public static final int MAX_EARLIER = 3;

  public Resumption {
    earlier = List.copyOf(earlier);
    keys = List.copyOf(keys);
  }

  /**
   * The highest steps so far, after which a script goes on counting; -1 without any.
   *
   * @param automatic of the metrics that Trainyard measures
   * @param own of those that the script logs
   */
  public record Steps(long automatic, long own) {}

  /**
   * The run as an attempt has left it.
   *
   * @param setAside the attempts that did not belong to its curve
   */
  public record Earlier(int attempt, List<ScriptFile> files, Steps steps, List<Integer> setAside) {
    public Earlier {
      files = List.copyOf(files);
      setAside = List.copyOf(setAside);
    }
  }

  Resumption withoutEarlier() {
    return new Resumption(afterAttempt, addedArguments, sequence, steps, List.of(), List.of());
  }
}
