package io.trainyard.acceptance;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Computers with addresses of their own, which a switch connects. They are network namespaces of
 * this machine, which only root can create.
 */
final class TestNetwork implements AutoCloseable {
  private static final Path FOLDER = Path.of("").toAbsolutePath();
  private static final Path PROGRAM = FOLDER.resolve("target/trainyard/bin/trainyard");

  private final String prefix = "ty" + ProcessHandle.current().pid() + "-";
  private final String network = prefix + "switch";
  private final List<CommandRelay> relays = new ArrayList<>();

  /** Skips the test where network namespaces cannot be created. */
  TestNetwork() {
    assumeTrue(
        Files.isExecutable(Path.of("/sbin/ip")) || Files.isExecutable(Path.of("/bin/ip")),
        "network namespaces need the program ip");
    boolean works =
        succeeds("ip netns add " + network)
            && succeeds("ip -netns " + network + " link add bridge type bridge")
            && succeeds("ip -netns " + network + " link add probe type veth peer name probed");
    if (!works) {
      close();
    }
    assumeTrue(works, "only root can create network namespaces, and the kernel must support them");
    ip(network, "link set bridge up");
  }

  private static boolean succeeds(String command) {
    return run(List.of(command.split(" ", -1))).exitCode() == 0;
  }

  /** One computer, with a TRAINYARD_HOME of its own. */
  record Computer(
      String namespace,
      Path home,
      String cable,
      String network,
      Map<String, String> variables,
      CommandRelay relay) {
    ShellCommand.Result trainyard(String... arguments) {
      return relay.run(arguments);
    }

    ShellCommand.Result trainyardIn(Path folder, String... arguments) {
      List<String> command =
          new ArrayList<>(List.of("ip", "netns", "exec", namespace, PROGRAM.toString()));
      command.addAll(List.of(arguments));
      Map<String, String> all = new HashMap<>(variables);
      all.putAll(Map.of("TRAINYARD_HOME", home.toString(), "NO_COLOR", "1"));
      return ShellCommand.run(folder, all, command);
    }

    void unplug() {
      ip(network, "link set " + cable + " down");
    }

    void plugIn() {
      ip(network, "link set " + cable + " up");
    }
  }

  /** Connects another computer. */
  Computer add(int number, Path home, Map<String, String> variables) throws IOException {
    String namespace = prefix + number;
    String cable = "cable" + number;
    require(List.of("ip", "netns", "add", namespace));
    ip(network, "link add " + cable + " type veth peer name eth0 netns " + namespace);
    ip(network, "link set " + cable + " master bridge");
    ip(network, "link set " + cable + " up");
    ip(namespace, "addr add 10.77.0." + number + "/24 dev eth0");
    ip(namespace, "link set eth0 up");
    ip(namespace, "link set lo up");
    CommandRelay relay =
        new CommandRelay(List.of("ip", "netns", "exec", namespace), home, variables);
    relays.add(relay);
    return new Computer(namespace, home, cable, network, variables, relay);
  }

  private static void ip(String namespace, String command) {
    List<String> words = new ArrayList<>(List.of("ip", "-netns", namespace));
    words.addAll(List.of(command.split(" ", -1)));
    require(words);
  }

  private static void require(List<String> command) {
    ShellCommand.Result result = run(command);
    if (result.exitCode() != 0) {
      throw new IllegalStateException(command + ": " + result.err());
    }
  }

  private static ShellCommand.Result run(List<String> command) {
    return ShellCommand.run(FOLDER, Map.of(), command);
  }

  /** Deletes the network. Trainyard must have ended in it. */
  @Override
  public void close() {
    relays.forEach(CommandRelay::close);
    for (String line : run(List.of("ip", "netns", "list")).out().lines().toList()) {
      String name = line.split(" ", -1)[0];
      if (name.startsWith(prefix)) {
        require(List.of("ip", "netns", "delete", name));
      }
    }
  }
}
