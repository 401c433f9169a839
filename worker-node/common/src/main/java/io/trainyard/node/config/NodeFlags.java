package io.trainyard.node.config;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of the node program. */
@Command(
    name = "node",
    mixinStandardHelpOptions = true,
    description = "Starts one node of Trainyard, a master or a worker.")
public final class NodeFlags {
  @Option(names = "--role", paramLabel = "master|worker", description = "the role of the node")
  private @Nullable String role;

  @Option(names = "--config", paramLabel = "FILE", description = "a properties file of settings")
  private @Nullable Path config;

  @Option(
      names = "--set",
      paramLabel = "NAME=VALUE",
      description = "one setting, such as trainyard.http.port=5000; may be repeated")
  private Map<String, String> set = new LinkedHashMap<>();

  @Option(
      names = "--warm-up",
      description =
          "unpack and test the native libraries, then exit; for building container images")
  private boolean warmUp;

  @Option(
      names = "--maths",
      description = "load the native libraries, print their state as one line of JSON, then exit")
  private boolean checkNativeLibraries;

  @Option(
      names = "--move",
      paramLabel = "to-cluster|to-embedded",
      description = "copy all data between trainyard.embedded-dir and the cluster, then exit")
  private @Nullable String move;

  @Option(
      names = "--check-database",
      paramLabel = "FOLDER",
      description =
          "print the state of the embedded mode's database as one line of JSON, then exit")
  private @Nullable Path checkDatabase;

  @Option(
      names = "--restore",
      description = "with --check-database: replace a broken database; no node may use it")
  private boolean restore;

  private NodeFlags() {}

  /**
   * Parses the command line.
   *
   * @throws ConfigException with one sentence about the invalid option
   */
  public static NodeFlags parse(String... arguments) {
    NodeFlags flags = new NodeFlags();
    // The supervisor's call skips picocli, whose classes are too old for a class archive.
    if (arguments.length == 2 && arguments[0].equals("--role") && !arguments[1].startsWith("-")) {
      flags.role = arguments[1];
      return flags;
    }
    try {
      new CommandLine(flags).parseArgs(arguments);
      return flags;
    } catch (CommandLine.ParameterException e) {
      throw new ConfigException(e.getMessage() + ".", e);
    }
  }

  public Optional<Path> file() {
    return Optional.ofNullable(config);
  }

  public boolean warmUp() {
    return warmUp;
  }

  public boolean checkNativeLibraries() {
    return checkNativeLibraries;
  }

  public Optional<String> move() {
    return Optional.ofNullable(move);
  }

  public Optional<Path> checkDatabase() {
    return Optional.ofNullable(checkDatabase);
  }

  public boolean restore() {
    return restore;
  }

  /** Returns the settings by their full names, including {@code --role}. */
  public Map<String, String> settings() {
    Map<String, String> settings = new LinkedHashMap<>(set);
    if (role != null) {
      settings.put(NodeConfig.PREFIX + ".role", role.toLowerCase(Locale.ROOT));
    }
    return settings;
  }
}
