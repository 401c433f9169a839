package io.trainyard.contract.script;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One of the workers of a script with ranks. The first of them has rank 0. */
public record RankPlace(String worker, String computer) {
  private static final Pattern OF_RANK = Pattern.compile("trainyard/rank(\\d{1,2})/(.+)");

  /** The random state that a rank saves is smaller. */
  private static final long LEAST_SHARD_BYTES = 100_000;

  /** The run keeps the files of all workers but the first in folders of their own. */
  public static String fileName(int rank, String name) {
    return rank == 0 ? name : "trainyard/rank" + rank + "/" + name;
  }

  /** Returns the first rank of the worker that has written a file of a run. */
  public static int rankOf(String fileName) {
    Matcher name = OF_RANK.matcher(fileName);
    return name.matches() ? Integer.parseInt(name.group(1)) : 0;
  }

  /** Whether a further worker has stored a part of a checkpoint, as with FSDP. */
  public static boolean hasShards(List<ScriptFile> files) {
    return asOneFolder(files).stream()
        .filter(file -> ScriptFile.isWeights(file.name()) && file.bytes() >= LEAST_SHARD_BYTES)
        .anyMatch(file -> !files.contains(file));
  }

  /**
   * Returns the files as one folder would have them, which scripts expect when they load a
   * checkpoint. Of those with one name, the lowest rank's counts, so all ranks load the same.
   */
  public static List<ScriptFile> asOneFolder(List<ScriptFile> files) {
    Map<String, ScriptFile> named = new LinkedHashMap<>();
    for (ScriptFile file :
        files.stream().sorted(Comparator.comparingInt(it -> rankOf(it.name()))).toList()) {
      String name = OF_RANK.matcher(file.name()).replaceFirst("$2");
      named.putIfAbsent(name, new ScriptFile(name, file.id(), file.bytes(), file.modifiedAt()));
    }
    return List.copyOf(named.values());
  }
}
