package io.trainyard.localcluster.doctor;

import io.trainyard.localcluster.install.SystemRequirements;
import java.nio.file.Path;

/** Words advice as commands for the usual shell of a system. */
enum Shell {
  POSIX,
  POWERSHELL;

  static final Shell HERE = of(System.getProperty("os.name"));

  static Shell of(String system) {
    return SystemRequirements.isWindows(system) ? POWERSHELL : POSIX;
  }

  /** The path, in quotes if it may need them. */
  String quoted(Path path) {
    String text = path.toString();
    if (this == POWERSHELL) {
      return "'" + text.replace("'", "''") + "'";
    }
    return text.matches("[\\w./+:@%,=~-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  /** The value is an example; one that starts with a slash stands for a path. */
  String set(String variable, String value) {
    String onWindows = value.startsWith("/") ? "C:" + value.replace('/', '\\') : value;
    return this == POSIX
        ? "export " + variable + "=" + value
        : "$env:" + variable + " = '" + onWindows + "'";
  }

  String unset(String variable) {
    return (this == POSIX ? "unset " : "Remove-Item Env:") + variable;
  }

  String delete(Path folder) {
    return (this == POSIX ? "rm -r " : "Remove-Item -Recurse ") + quoted(folder);
  }

  String showDiskUse(Path folder) {
    return this == POSIX ? "du -sh " + quoted(folder) + "/*" : "start ms-settings:storagesense";
  }

  String showLargestPrograms() {
    return this == POSIX
        ? "ps -A -o rss,comm | sort -rn | head"
        : "Get-Process | Sort-Object WS -Descending | Select-Object -First 10";
  }
}
