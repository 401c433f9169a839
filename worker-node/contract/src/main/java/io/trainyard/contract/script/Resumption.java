package io.trainyard.contract.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The latest resume of a script, and what it has kept of the earlier attempts.
 *
 * @param afterAttempt the attempts up to this one can no longer report
 * @param addedArguments how many words at the end of the command a resume has added
 * @param sequence the master adds it to the numbers of later batches, which begin at 1 again
 * @param tookMillis how long those attempts have run together
 * @param earlier at most {@link #MAX_EARLIER}, the oldest first
 * @param keys hashes of the idempotency keys of the latest resumes, this one last
 * @param lostWorker the worker whose loss has caused this resume; null if a person has asked for it
 */
public record Resumption(
    int afterAttempt,
    int addedArguments,
    long sequence,
    Steps steps,
    long tookMillis,
    List<Earlier> earlier,
    List<String> keys,
    @Nullable String lostWorker) {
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

  /**
   * An attempt that has changed no file adds no entry, or a few mistyped resumes would push the
   * good checkpoint out.
   */
  public static List<Earlier> kept(List<Earlier> earlier, Earlier now, @Nullable Integer from) {
    List<Earlier> all = new ArrayList<>(earlier);
    pushedOut(earlier, now.files(), from).ifPresent(all::remove);
    if (areNew(now.files(), earlier)) {
      all.add(now);
    }
    return all;
  }

  /** Returns the oldest entry if these files need its place, but never the one to resume from. */
  public static Optional<Earlier> pushedOut(
      List<Earlier> earlier, List<ScriptFile> files, @Nullable Integer from) {
    return earlier.size() < MAX_EARLIER || !areNew(files, earlier)
        ? Optional.empty()
        : earlier.stream().filter(it -> from == null || it.attempt() != from).findFirst();
  }

  private static boolean areNew(List<ScriptFile> files, List<Earlier> earlier) {
    return earlier.stream().noneMatch(it -> results(it.files()).equals(results(files)));
  }

  private static Map<String, String> results(List<ScriptFile> files) {
    return files.stream()
        .filter(file -> !file.describesRun())
        .collect(Collectors.toMap(ScriptFile::name, ScriptFile::id));
  }

  Resumption withoutEarlier() {
    return new Resumption(
        afterAttempt,
        addedArguments,
        sequence,
        steps,
        tookMillis,
        List.of(),
        List.of(),
        lostWorker);
  }
}
