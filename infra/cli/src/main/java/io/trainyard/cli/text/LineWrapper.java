package io.trainyard.cli.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Breaks a line of text for a terminal, which would otherwise break it within a word. Breaks after
 * punctuation if it can, so that a value stays with its name and unit. Never breaks a word or a
 * command in backticks, so that users can copy ids and commands.
 *
 * @param columns the width of the terminal
 * @param indent the width of the line's label; continuation lines start with as many spaces
 */
public record LineWrapper(int columns, int indent) {
  private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9]+m");
  private static final String PUNCTUATION = ",;:.";

  public List<String> wrap(String text) {
    List<String> lines = new ArrayList<>();
    String rest = text;
    for (int at = breakAt(rest); at >= 0; at = breakAt(rest)) {
      lines.add(rest.substring(0, at));
      rest = " ".repeat(indent) + rest.substring(at).stripLeading();
    }
    lines.add(rest);
    return lines;
  }

  /** The index of the space at which the line ends; -1 if it fits or cannot be broken. */
  private int breakAt(String line) {
    if (width(line) <= columns) {
      return -1;
    }
    int lastSpace = -1;
    int lastClause = -1;
    boolean inCommand = false;
    for (int at = 1; at < line.length(); at++) {
      char before = line.charAt(at - 1);
      if (before == '`') {
        inCommand = !inCommand && line.indexOf('`', at) >= 0;
      }
      if (inCommand || before == ' ' || line.charAt(at) != ' ') {
        continue;
      }
      int width = width(line.substring(0, at));
      if (width > columns) {
        return lastClause >= 0 ? lastClause : lastSpace >= 0 ? lastSpace : at;
      }
      if (width > indent) {
        lastSpace = at;
        // An earlier break would leave most of the line empty.
        lastClause = PUNCTUATION.indexOf(before) >= 0 && width > columns / 3 ? at : lastClause;
      }
    }
    return lastClause >= 0 ? lastClause : lastSpace;
  }

  private static int width(String text) {
    String visible = COLOUR.matcher(text).replaceAll("");
    return visible.codePointCount(0, visible.length());
  }
}
