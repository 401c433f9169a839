package io.trainyard.localcluster.doctor;

import java.nio.file.Path;

/** Quotes file names for a shell. */
final class ShellQuoting {
  private ShellQuoting() {}

  /** The path, in quotes only if it needs them. */
  static String quoted(Path path) {
    String text = path.toString();
    return text.matches("[\\w./+:@%,=~-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
