package io.trainyard.acceptance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The page of docs/guide for one kind of data. */
public enum Guide {
  TABLES,
  TEXTS,
  PICTURES,
  OBJECTS,
  SOUNDS,
  RECORDINGS,
  FORECASTS;

  /** A table with one row, and perhaps the output of its command. */
  private static final Pattern STEP =
      Pattern.compile(
          "\\| in the window \\|.*\n.*\n\\| (.+) \\| `(.+)` \\| `(.+)` \\|\n"
              + "(?:\n```text\n((?s:.*?))```)?");

  /**
   * One thing that is done in three ways.
   *
   * @param output what the command prints, with … where it is shortened; empty if none is shown
   */
  public record Step(String window, String command, String python, String output) {}

  public List<Step> steps() {
    return STEP.matcher(text())
        .results()
        .map(row ->
            new Step(
                row.group(1), row.group(2), row.group(3), row.group(4) == null ? "" : row.group(4)))
        .toList();
  }

  /** The first group of each match. */
  public Stream<String> find(String regex) {
    return Pattern.compile(regex).matcher(text()).results().map(match -> match.group(1));
  }

  private String text() {
    try {
      return Files.readString(Path.of("../../docs/guide", name().toLowerCase(Locale.ROOT) + ".md"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
