package io.trainyard.contract.internal.queue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * The people whose scripts this computer runs: a file with a name in each line. Nodes only read it.
 *
 * @param home the folder for one cluster, so that no permission carries over to another
 */
public record ScriptPermission(Path home) {
  /** What the owner must read before confirming. */
  public static final List<String> WARNING =
      List.of(
          "There is no sandbox: a script can do all that this computer's user can, and can read Trainyard's keys here.",
          "The host, admins and lending computers can pose as anyone. So allowing scripts trusts all of them with this computer, and gives the named people control of the cluster.");

  public Path file() {
    return home.resolve("allowed-scripts");
  }

  public List<String> people() throws IOException {
    try {
      return Files.readAllLines(file()).stream()
          .map(String::strip)
          .filter(name -> !name.isEmpty())
          .toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }
}
