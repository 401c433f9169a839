package io.trainyard.contract.script;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
    Set<String> incomplete = incompleteFolders(files);
    Map<String, ScriptFile> named = new LinkedHashMap<>();
    for (ScriptFile file :
        files.stream().sorted(Comparator.comparingInt(it -> rankOf(it.name()))).toList()) {
      String name = ownName(file);
      if (foldersOf(name).noneMatch(incomplete::contains)) {
        named.putIfAbsent(name, new ScriptFile(name, file.id(), file.bytes(), file.modifiedAt()));
      }
    }
    return List.copyOf(named.values());
  }

  /**
   * After the loss of rank 0, only the others may have stored their part of checkpoint-600, which a
   * script would prefer to checkpoint-500. Folders such as rank1 and rank0 are never shared.
   */
  private static Set<String> incompleteFolders(List<ScriptFile> files) {
    Set<String> first = folders(files.stream().filter(file -> rankOf(file.name()) == 0));
    Set<String> further = folders(files.stream().filter(file -> rankOf(file.name()) > 0));
    Set<String> shared =
        further.stream()
            .filter(first::contains)
            .map(ScriptFile::familyOf)
            .collect(Collectors.toSet());
    return further.stream()
        .filter(folder -> !first.contains(folder) && shared.contains(ScriptFile.familyOf(folder)))
        .collect(Collectors.toSet());
  }

  private static Set<String> folders(Stream<ScriptFile> files) {
    return files.flatMap(file -> foldersOf(ownName(file))).collect(Collectors.toSet());
  }

  private static Stream<String> foldersOf(String name) {
    return IntStream.range(0, name.length())
        .filter(at -> name.charAt(at) == '/')
        .mapToObj(at -> name.substring(0, at));
  }

  private static String ownName(ScriptFile file) {
    return OF_RANK.matcher(file.name()).replaceFirst("$2");
  }
}
