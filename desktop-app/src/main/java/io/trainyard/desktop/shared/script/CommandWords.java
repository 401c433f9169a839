package io.trainyard.desktop.shared.script;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Converts between a line and the words of a command. Only quotes are special: backslashes stay,
 * for Windows paths, and nothing is expanded.
 */
public final class CommandWords {
  private static final Pattern PLAIN = Pattern.compile("[^\\s\"']+");
  private static final Pattern PART = Pattern.compile("\"([^\"]*)\"?|'([^']*)'?|([^\\s\"']+)");

  private CommandWords() {}

  /** A quote that is not closed reaches to the end, so that half a line can be read, too. */
  public static List<String> split(String line) {
    List<String> words = new ArrayList<>();
    int end = -1;
    for (Matcher part = PART.matcher(line); part.find(); end = part.end()) {
      String text = part.group(part.start(1) >= 0 ? 1 : part.start(2) >= 0 ? 2 : 3);
      words.add(part.start() == end ? words.removeLast() + text : text);
    }
    return words;
  }

  public static String join(List<String> words) {
    return words.stream().map(CommandWords::quoted).collect(Collectors.joining(" "));
  }

  private static String quoted(String word) {
    if (PLAIN.matcher(word).matches()) {
      return word;
    }
    return word.contains("\"") ? "'" + word.replace("'", "'\"'\"'") + "'" : '"' + word + '"';
  }
}
