package io.trainyard.cli.command;

import io.trainyard.contract.codec.Words;
import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Replaces patterns with {@code *} and {@code ?} by the files that match, which the shells of
 * Windows leave to the program. Only where a command wants files: a text may end with "?".
 *
 * @param isNoPath whether the system has no such names of files
 */
public record FilePatterns(Supplier<CommandLine> commands, Predicate<String> isNoPath) {
  /** The first word of {@code train} is a type or a file. */
  private static final String FILE_LABELS = "FILE.*|TYPE";

  public static boolean isInvalidPath(String word) {
    try {
      var _ = Path.of(word);
      return false;
    } catch (InvalidPathException e) {
      return true;
    }
  }

  /** Throws a UsageException if a pattern matches nothing. */
  public String[] expand(String[] words) {
    Set<String> files = Stream.of(words).anyMatch(isNoPath) ? wordsForFiles(words) : Set.of();
    return Stream.of(words)
        .flatMap(
            word -> files.contains(word) && isNoPath.test(word) ? matches(word) : Stream.of(word))
        .toArray(String[]::new);
  }

  private Set<String> wordsForFiles(String[] words) {
    Set<String> files = new HashSet<>();
    CommandLine trial = commands.get().registerConverter(Path.class, word -> Path.of(""));
    try {
      for (ParseResult one = trial.parseArgs(words); one != null; one = one.subcommand()) {
        one.matchedArgs().stream()
            .filter(arg ->
                arg.auxiliaryTypes()[0] == Path.class || arg.paramLabel().matches(FILE_LABELS))
            .forEach(arg -> files.addAll(arg.originalStringValues()));
      }
      return files;
    } catch (ParameterException reportedByTheCommand) {
      return Set.of();
    }
  }

  private static Stream<String> matches(String pattern) {
    List<String> found = List.of("");
    // Each part ends with its separator, if it has one.
    for (String part : pattern.replace('/', File.separatorChar).split("(?<=[/\\\\])", 0)) {
      found = found.stream().flatMap(folder -> matches(folder, part)).toList();
    }
    found = found.stream().filter(name -> new File(name).exists()).toList();
    if (found.isEmpty()) {
      throw new UsageException("No file is or can be named \"" + Words.printable(pattern) + "\".");
    }
    return found.stream();
  }

  private static Stream<String> matches(String folder, String part) {
    if (!part.contains("*") && !part.contains("?")) {
      return Stream.of(folder + part);
    }
    String end = part.endsWith(File.separator) ? File.separator : "";
    String regex = Pattern.quote(part).replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q");
    String[] names = new File(folder.isEmpty() ? "." : folder).list();
    return Stream.of(Objects.requireNonNullElse(names, new String[0]))
        .filter(name -> (name + end).matches("(?iu)" + regex))
        .sorted()
        .map(name -> folder + name + end);
  }
}
