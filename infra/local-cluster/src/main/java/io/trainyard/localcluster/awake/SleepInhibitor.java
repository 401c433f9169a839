package io.trainyard.localcluster.awake;

import io.trainyard.localcluster.install.SystemRequirements;
import io.trainyard.localcluster.windows.Kernel32;
import java.util.List;

/**
 * Asks the operating system not to go to sleep. The request ends with this process, also if it is
 * killed. For one thread, to which Windows ties the request.
 */
@FunctionalInterface
interface SleepInhibitor {
  /** Makes, renews or ends the request. Returns false if it is wanted and has failed for good. */
  boolean set(boolean awake);

  static SleepInhibitor of(String system) {
    if (SystemRequirements.isWindows(system)) {
      return awake -> (Kernel32.isAvailable() && Kernel32.requireSystem(awake)) || !awake;
    }
    SleepInhibitor ofSystem = new CommandInhibitor(commandsOf(system));
    return SystemRequirements.isMac(system) ? ofSystem : both(ofSystem, ofGnome());
  }

  /**
   * Before systemd 257, logind ignores a lock if its own user asks for the suspend, as an idle
   * GNOME does. So GNOME is asked, too.
   */
  private static SleepInhibitor ofGnome() {
    return new CommandInhibitor(
        List.of(
            List.of(
                "gnome-session-inhibit",
                "--app-id",
                "Trainyard",
                "--reason",
                "A run is training",
                "--inhibit",
                "suspend")));
  }

  /** Asks both, and fails only if both do. */
  static SleepInhibitor both(SleepInhibitor first, SleepInhibitor second) {
    return awake -> {
      boolean byFirst = first.set(awake);
      return second.set(awake) || byFirst;
    };
  }

  /**
   * Desktops measure idle time themselves, so the lock on sleep comes first. A remote login may
   * take only the lock on idleness, which systemd's own timer respects.
   */
  static List<List<String>> commandsOf(String system) {
    return SystemRequirements.isMac(system)
        ? List.of(List.of("caffeinate", "-i"))
        : List.of(systemdInhibit("sleep"), systemdInhibit("idle"));
  }

  private static List<String> systemdInhibit(String what) {
    return List.of(
        "systemd-inhibit", "--what=" + what, "--who=Trainyard", "--why=A run is training");
  }
}
