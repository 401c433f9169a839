package io.trainyard.desktop.log;

import io.trainyard.contract.telemetry.LogLine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Finds log lines by a regular expression, ignoring case, and returns each match with the lines
 * around it. An interrupt of the thread ends a search, however slow the expression is.
 *
 * @param pattern null matches every line
 */
public record LogSearch(@Nullable Pattern pattern) {
  private static final int CONTEXT = 2;

  /** A line of the result, which either matches or only surrounds a match. */
  public record Shown(LogLine line, boolean found) {}

  /** Matches every line if the text is blank. */
  public static LogSearch of(String text) throws PatternSyntaxException {
    return new LogSearch(
        text.isBlank()
            ? null
            : Pattern.compile(text, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE));
  }

  /** Returns the matches among these lines, newest first. */
  public List<Shown> find(List<LogLine> lines) throws InterruptedException {
    List<Shown> shown = new ArrayList<>();
    if (pattern == null) {
      lines.forEach(line -> shown.add(new Shown(line, true)));
      Collections.reverse(shown);
      return shown;
    }
    boolean[] found = new boolean[lines.size()];
    for (int i = 0; i < found.length; i++) {
      found[i] = pattern.matcher(new InterruptibleText(lines.get(i).message())).find();
      if (Thread.interrupted()) {
        throw new InterruptedException("The search was interrupted.");
      }
    }
    for (int i = found.length - 1; i >= 0; i--) {
      if (isNearFound(found, i)) {
        shown.add(new Shown(lines.get(i), found[i]));
      }
    }
    return shown;
  }

  private static boolean isNearFound(boolean[] found, int at) {
    int to = Math.min(found.length - 1, at + CONTEXT);
    for (int i = Math.max(0, at - CONTEXT); i <= to; i++) {
      if (found[i]) {
        return true;
      }
    }
    return false;
  }

  /** Lets a running match end soon after an interrupt, because it then sees only NUL characters. */
  private record InterruptibleText(String text) implements CharSequence {
    @Override
    public int length() {
      return text.length();
    }

    @Override
    public char charAt(int index) {
      return Thread.currentThread().isInterrupted() ? '\0' : text.charAt(index);
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.substring(start, end);
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
