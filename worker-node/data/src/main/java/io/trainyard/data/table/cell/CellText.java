package io.trainyard.data.table.cell;

/**
 * The text of one cell without the blanks around it. It is a view of a row's buffer, so it changes
 * with the next cell. Not thread-safe.
 */
public final class CellText implements CharSequence {
  private char[] buffer = {};
  private int start;
  private int end;
  private int paddedEnd;

  public static CellText of(String text) {
    CellText cell = new CellText();
    cell.set(text.toCharArray(), 0, text.length());
    return cell;
  }

  public void set(char[] text, int from, int to) {
    buffer = text;
    start = from;
    end = to;
    paddedEnd = to;
    while (start < end && isBlank(buffer[start])) {
      start++;
    }
    while (end > start && isBlank(buffer[end - 1])) {
      end--;
    }
  }

  /** How many blanks the file has behind the text. */
  public int blanksBehind() {
    return paddedEnd - end;
  }

  private static boolean isBlank(char c) {
    return c <= ' '
        || (c > '~'
            && (Character.isSpaceChar(c)
                || Character.isWhitespace(c)
                || Character.getType(c) == Character.FORMAT));
  }

  @Override
  public int length() {
    return end - start;
  }

  @Override
  public char charAt(int index) {
    return buffer[start + index];
  }

  @Override
  public CharSequence subSequence(int from, int to) {
    return new String(buffer, start + from, to - from);
  }

  @Override
  public String toString() {
    return new String(buffer, start, end - start);
  }
}
