package io.trainyard.desktop.log;

import io.trainyard.contract.telemetry.LogLine;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds log lines by a regular expression, ignoring case, and returns each match with the lines
 * around it. An interrupt of the thread ends a search, however slow the expression is.
 *
 * @param pattern null matches every line
 */
public record LogSearch(@Nullable Pattern pattern) {
  private static final int CONTEXT = 2;

  /** A row of the result: a line of a message that either matches or only surrounds a match. */
  public record Shown(LogLine line, String text, boolean found) {}

  /** Matches every line if the text is blank. What is no regular expression is taken as it is. */
  public static LogSearch of(String text) {
    int flags = Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE;
    try {
      return new LogSearch(text.isBlank() ? null : Pattern.compile(text, flags));
    } catch (PatternSyntaxException _) {
      return new LogSearch(Pattern.compile(text, flags | Pattern.LITERAL));
    }
  }

  /** Returns the matches among these lines, in their order. */
  public List<Shown> find(List<LogLine> messages) throws InterruptedException {
    List<Shown> lines =
        messages.stream()
            .flatMap(line -> rows(line.message()).map(text -> new Shown(line, text, true)))
            .toList();
    if (pattern == null) {
      return lines;
    }
    boolean[] found = new boolean[lines.size()];
    for (int i = 0; i < found.length; i++) {
      found[i] = pattern.matcher(new InterruptibleText(lines.get(i).text())).find();
      if (Thread.interrupted()) {
        throw new InterruptedException("The search was interrupted.");
      }
    }
    List<Shown> shown = new ArrayList<>();
    for (int i = 0; i < found.length; i++) {
      if (isNearFound(found, i)) {
        shown.add(new Shown(lines.get(i).line(), lines.get(i).text(), found[i]));
      }
    }
    return shown;
  }

  private static Stream<String> rows(String message) {
    return message.isEmpty() ? Stream.of("") : message.lines();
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
