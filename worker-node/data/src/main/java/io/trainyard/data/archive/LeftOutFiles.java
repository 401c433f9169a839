package io.trainyard.data.archive;

/** Counts files that are left out for one reason, and names the first of them. */
public final class LeftOutFiles {
  private final String one;
  private final String several;
  private long count;
  private String first = "";

  /**
   * @param one what a single file is, such as "file is no picture and was"
   */
  public LeftOutFiles(String one, String several) {
    this.one = one;
    this.several = several;
  }

  public void add(ArchivePath path) {
    if (count++ == 0) {
      first = path.toString();
    }
  }

  public long count() {
    return count;
  }

  /** The path of the first file; empty if there is none. */
  public String first() {
    return first;
  }

  /** A sentence about the files. */
  public String words() {
    return count == 1
        ? "1 %s left out: %s.".formatted(one, first)
        : "%d %s left out, such as %s.".formatted(count, several, first);
  }
}
