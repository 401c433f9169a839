package io.trainyard.system.script.queue;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the owner of a computer has agreed to. Its file has a line for each person, for each folder,
 * for each address and for the sandbox. Nodes only read it.
 *
 * @param people whose scripts this computer runs
 * @param needsSandbox whether the owner was promised one
 * @param direct for some people, the address at which their ranks may listen without encryption
 */
public record ScriptPermission(
    List<String> people, boolean needsSandbox, List<Folder> folders, Map<String, String> direct) {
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
              .toList(),
          lines.stream()
              .map(line -> line.split("\t"))
              .filter(it -> it.length == 3 && it[1].equals("direct"))
              .collect(Collectors.toMap(it -> it[0], it -> it[2], (_, later) -> later)));
    } catch (NoSuchFileException e) {
      return new ScriptPermission(List.of(), false, List.of(), Map.of());
    }
  }

  /** Adds people. Whether a sandbox was promised then holds for all, so ask all if it is lost. */
  public ScriptPermission allowing(List<String> names, boolean sandboxed, List<Folder> allFolders) {
    List<String> all = Stream.concat(people.stream(), names.stream()).distinct().sorted().toList();
    return new ScriptPermission(all, sandboxed, allFolders, direct);
  }

  public ScriptPermission withDirect(List<String> names, String address) {
    Map<String, String> all = new TreeMap<>(direct);
    names.forEach(name -> all.put(name, address));
    return new ScriptPermission(people, needsSandbox, folders, all);
  }

  public ScriptPermission without(List<String> names) {
    Map<String, String> rest = new TreeMap<>(direct);
    names.forEach(rest::remove);
    return new ScriptPermission(
        people.stream().filter(name -> !names.contains(name)).toList(),
        needsSandbox,
        folders.stream().filter(folder -> !names.contains(folder.person())).toList(),
        rest);
  }

  public String text() {
    return Stream.of(
            people.stream(),
            Stream.of(SANDBOX).filter(line -> needsSandbox),
            folders.stream().map(Folder::line),
            direct.entrySet().stream().map(it -> it.getKey() + "\tdirect\t" + it.getValue()))
        .flatMap(lines -> lines.map(line -> line + "\n"))
        .collect(Collectors.joining());
  }

  /** Returns the network card of this computer that has this IPv4 address, if any. */
  public static Optional<NetworkInterface> cardOf(String address) throws SocketException {
    return NetworkInterface.networkInterfaces()
        .filter(card ->
            card.inetAddresses()
                .anyMatch(it -> it instanceof Inet4Address && it.getHostAddress().equals(address)))
        .findFirst();
  }
}
