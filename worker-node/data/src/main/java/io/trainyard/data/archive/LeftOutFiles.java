package io.trainyard.data.archive;

/** Counts files that are left out for one reason, and names the first of them. */
public final class LeftOutFiles {

  private long count;
  private String first = "";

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

  /** Returns a sentence about the files. The arguments follow their number: "file was left out". */
  public String words(String one, String several) {
    return count == 1
        ? "1 %s: %s.".formatted(one, first)
        : "%d %s, such as %s.".formatted(count, several, first);
  }
}
