package io.trainyard.system.script.queue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the owner of a computer has agreed to. Its file has a line for each person, for each folder
 * and for the sandbox. Nodes only read it.
 *
 * @param people whose scripts this computer runs
 * @param needsSandbox whether the owner was promised one
 */
public record ScriptPermission(List<String> people, boolean needsSandbox, List<Folder> folders) {
  private static final String SANDBOX = "sandbox\trequired";

  /**
   * A folder of the owner that the scripts of a person see in the sandbox.
   *
   * @param real the path without links at the time of the permission
   */
  public record Folder(String person, boolean writable, Path path, Path real) {
    private String line() {
      return String.join("\t", person, writable ? "write" : "read", "" + path, "" + real);
    }
  }

  /** What the owner must read before confirming. */
  public static List<String> warning(boolean sandbox) {
    return sandbox
        ? List.of(
            "Scripts run in a sandbox: they see the system's programs, Python, their own files and the folders that you add. They can use the network, also the services of this computer, and can read your settings for pip and proxies.",
            "The host, admins and lending computers can pose as anyone, and so run scripts here, too.")
        : List.of(
            "There is no sandbox: a script can do all that this computer's user can, and can read Trainyard's keys here.",
            "The host, admins and lending computers can pose as anyone. So allowing scripts trusts all of them with this computer, and gives the named people control of the cluster.");
  }

  /** Takes the folder of one cluster, so that no permission carries over to another. */
  public static Path file(Path home) {
    return home.resolve("allowed-scripts");
  }

  public static ScriptPermission read(Path home) throws IOException {
    try {
      List<String> lines = Files.readAllLines(file(home)).stream().map(String::strip).toList();
      return new ScriptPermission(
          lines.stream().filter(line -> !line.isEmpty() && !line.contains("\t")).toList(),
          lines.contains(SANDBOX),
          lines.stream()
              .map(line -> line.split("\t"))
              .filter(it -> it.length == 4)
              .map(it -> new Folder(it[0], it[1].equals("write"), Path.of(it[2]), Path.of(it[3])))
              .toList());
    } catch (NoSuchFileException e) {
      return new ScriptPermission(List.of(), false, List.of());
    }
  }

  /** Adds people. Whether a sandbox was promised then holds for all, so ask all if it is lost. */
  public ScriptPermission allowing(List<String> names, boolean sandboxed, List<Folder> allFolders) {
    List<String> all = Stream.concat(people.stream(), names.stream()).distinct().sorted().toList();
    return new ScriptPermission(all, sandboxed, allFolders);
  }

  public ScriptPermission without(List<String> names) {
    return new ScriptPermission(
        people.stream().filter(name -> !names.contains(name)).toList(),
        needsSandbox,
        folders.stream().filter(folder -> !names.contains(folder.person())).toList());
  }

  public String text() {
    return Stream.of(
            people.stream(),
            Stream.of(SANDBOX).filter(line -> needsSandbox),
            folders.stream().map(Folder::line))
        .flatMap(lines -> lines.map(line -> line + "\n"))
        .collect(Collectors.joining());
  }
}
