package io.trainyard.localcluster.windows;

import java.io.File;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The arguments as they were typed. Java's launcher on Windows replaces letters outside the code
 * page by similar ones or by {@code ?}, and then takes that for a wildcard.
 */
public final class WideArguments {
  private static final Pattern QUOTED_FOLDER = Pattern.compile("\"([^\"]*[^\"\\\\])\\\\\"(?= |$)");

  private WideArguments() {}

  /** Returns the given ones on other systems, and if the command line does not name the class. */
  public static String[] of(Class<?> main, String[] given) {
    return given.length > 0 && Kernel32.isAvailable()
        ? after(main.getName(), Kernel32.words(closeFolders(Kernel32.commandLine())), given)
        : given;
  }

  /** PowerShell completes a folder with a backslash, which would escape the closing quote. */
  static String closeFolders(String line) {
    return QUOTED_FOLDER
        .matcher(line)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                new File(found.group(1)).isDirectory()
                    ? '"' + found.group(1) + "\\\\\""
                    : found.group()));
  }

  static String[] after(String main, List<String> line, String[] given) {
    int at = line.indexOf(main);
    return at < 0 ? given : line.subList(at + 1, line.size()).toArray(String[]::new);
  }
}
