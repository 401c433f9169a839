package io.trainyard.node.worker.script;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.UnsentFiles;
import io.trainyard.system.script.queue.FileList;
import io.trainyard.system.script.queue.KeyFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The files that a script has written, in the order in which its run gets them. A run has room only
 * for some, so weights come first, and the files of one kind take turns with those of others.
 */
final class ScriptResults {
  private static final String FOLDER = "script/";
  private static final Pattern DATA =
      Pattern.compile("(?i)(.*/)?\\.?(data|datasets?|downloads?|cache)/.*");

  /** The folder of an environment, a repository or a home of Trainyard, by a file that it has. */
  private static final Pattern ENVIRONMENT =
      Pattern.compile(".*/(?=(pyvenv\\.cfg|conda-meta/history|auth-header)$)|.*/\\.git/(?=HEAD$)");

  /** Where Hugging Face saves a login. */
  private static final Pattern TOKEN = Pattern.compile(".*/(token|stored_tokens)");

  private final Map<Path, WrittenFiles.Entry> files;
  private final Set<String> environments = new HashSet<>();
  private final List<Path> ordered;

  ScriptResults(Map<Path, WrittenFiles.Entry> files) {
    this.files = files;
    files.values().stream()
        .map(file -> ENVIRONMENT.matcher(file.path()))
        .filter(Matcher::lookingAt)
        .map(Matcher::group)
        .filter(folder -> !folder.equals(FOLDER))
        .forEach(environments::add);
    Map<String, Integer> turns = new HashMap<>();
    Map<Path, Long> ranks = new LinkedHashMap<>();
    files.entrySet().stream()
        .sorted(Comparator.comparingLong(file -> -file.getValue().changedNanos()))
        .forEachOrdered(file ->
            ranks.put(
                file.getKey(),
                rank(file.getValue(), turns.merge(kindOf(file.getValue()), 1, Integer::sum))));
    this.ordered =
        ranks.entrySet().stream()
            .sorted(Map.Entry.comparingByValue())
            .map(Map.Entry::getKey)
            .toList();
  }

  boolean hasWeights() {
    return files.values().stream()
        .anyMatch(file -> ScriptFile.isWeights(file.path()) && refusal(file, 0).isEmpty());
  }

  /** The first folder and the extension. */
  private static String kindOf(WrittenFiles.Entry file) {
    String name = nameOf(file);
    String last = name.substring(name.lastIndexOf('/') + 1);
    return name.substring(0, name.indexOf('/') + 1)
        + (last.contains(".") ? last.substring(last.lastIndexOf('.')) : "");
  }

  /** The newest file of a kind has the first turn. Weights are ahead by half of the places. */
  private long rank(WrittenFiles.Entry file, int turn) {
    boolean weights = ScriptFile.isWeights(file.path());
    long later =
        isInEnvironment(file)
            ? 2
            : DATA.matcher(file.path()).matches() && !(weights && turn == 1) ? 1 : 0;
    return later * Integer.MAX_VALUE + turn - (weights ? ScriptLimits.MAX_FILES / 2 : 0);
  }

  private boolean isInEnvironment(WrittenFiles.Entry file) {
    String path = file.path();
    return IntStream.range(0, path.length())
        .anyMatch(at -> path.charAt(at) == '/' && environments.contains(path.substring(0, at + 1)));
  }

  private static String nameOf(WrittenFiles.Entry file) {
    return file.path().startsWith(FOLDER)
        ? file.path().substring(FOLDER.length())
        : "../" + file.path();
  }

  Map<String, Path> toSend(Consumer<String> say) {
    Map<String, Path> sent = new LinkedHashMap<>();
    Map<String, List<String>> leftOut = new TreeMap<>();
    for (Path path : ordered) {
      WrittenFiles.Entry file = Objects.requireNonNull(files.get(path));
      refusal(file, sent.size())
          .ifPresentOrElse(
              why -> leftOut.computeIfAbsent(why, first -> new ArrayList<>()).add(nameOf(file)),
              () -> sent.put(nameOf(file), path));
    }
    leftOut.forEach(
        (why, names) -> say.accept("Not sent back, because " + why + ": " + FileList.of(names)));
    return sent;
  }

  private Optional<String> refusal(WrittenFiles.Entry file, int sent) {
    if (!file.path().startsWith(FOLDER)) {
      return Optional.of("only the files in the script's folder are");
    } else if (isInEnvironment(file)) {
      return Optional.of("environments and repositories are no results");
    } else if (!file.plain()) {
      return Optional.of("only plain, readable files are");
    } else if (KeyFiles.leadsToKey(file.path()) || TOKEN.matcher(file.path()).matches()) {
      return Optional.of("keys never are");
    } else if (file.bytes() > ScriptLimits.MAX_FILE_BYTES) {
      return Optional.of("a file can have at most 2 GB");
    } else if (sent >= ScriptLimits.MAX_FILES) {
      return Optional.of("a run keeps at most " + ScriptLimits.MAX_FILES + " files");
    }
    try {
      ScriptFile.checkName(nameOf(file));
      return Optional.empty();
    } catch (TrainyardException e) {
      return Optional.of("a name needs up to 250 printable characters, without \\ and :");
    }
  }

  /** Returns empty if there are no files. */
  Optional<UnsentFiles> asUnsent(String computer, Path folder) {
    long bytes = files.values().stream().mapToLong(WrittenFiles.Entry::bytes).sum();
    List<String> names =
        ordered.stream()
            .limit(UnsentFiles.MAX_NAMES)
            .map(files::get)
            .map(ScriptResults::nameOf)
            .toList();
    return files.isEmpty()
        ? Optional.empty()
        : Optional.of(new UnsentFiles(computer, folder.toString(), files.size(), bytes, names));
  }
}
