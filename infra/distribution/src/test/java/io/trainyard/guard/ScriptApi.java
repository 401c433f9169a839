package io.trainyard.guard;

import io.smallrye.config.ConfigMappings;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.trainyard.cli.Main;
import io.trainyard.cli.terminal.Console;
import io.trainyard.contract.api.Route;
import io.trainyard.node.config.NodeConfig;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** What scripts can use, as text: commands, options, exit codes, routes, settings, variables. */
final class ScriptApi {
  private static final Pattern VARIABLE = Pattern.compile("[\"{](TRAINYARD_[A-Z_]+)");

  private final NavigableSet<String> lines = new TreeSet<>();

  private ScriptApi() {}

  static NavigableSet<String> current(Path root) throws IOException {
    ScriptApi api = new ScriptApi();
    api.addCommand("trainyard", commandLine());
    Arrays.stream(Route.values())
        .map(route -> route.method() + " " + route.path().replaceAll("\\{\\w+}", "{}"))
        .forEach(route -> api.lines.add("route " + route));
    api.addSettings();
    api.addVariables(root);
    return api.lines;
  }

  private static CommandLine commandLine() {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    BufferedReader nothing = new BufferedReader(Reader.nullReader());
    return Main.commandLine(new Console(Map.of(), nowhere, nowhere, nothing, false));
  }

  private void addCommand(String name, CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    if (spec.usageMessage().hidden()) {
      return;
    }
    lines.add("command " + name);
    spec.usageMessage().exitCodeList().keySet().stream()
        .map(code -> "exit code " + name + " " + code.strip())
        .forEach(lines::add);
    spec.options().stream()
        .filter(option -> !option.hidden())
        .filter(option -> spec.parent() == null || !(option.usageHelp() || option.versionHelp()))
        .forEach(option -> {
          String value = option.arity().max() > 0 ? "=" : "";
          Stream.of(option.names())
              .forEach(flag -> lines.add("option " + name + " " + flag + value));
        });
    command
        .getSubcommands()
        .forEach((subcommand, line) -> addCommand(name + " " + subcommand, line));
  }

  private void addSettings() {
    ConfigMappings.getProperties(ConfigClass.configClass(NodeConfig.class)).keySet().stream()
        .filter(name -> !name.endsWith("[*]"))
        .forEach(name -> {
          lines.add("setting " + name);
          lines.add("variable " + name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_"));
        });
  }

  /** The variables that the command reads; no list in the code has all of them. */
  private void addVariables(Path root) throws IOException {
    for (String folder :
        List.of(
            "infra/cli/src/main/java",
            "infra/local-cluster/src/main/java",
            "infra/tools/src/main/java",
            "infra/distribution/src/main/bin")) {
      try (Stream<Path> files = Files.walk(root.resolve(folder))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          VARIABLE
              .matcher(Files.readString(file))
              .results()
              .forEach(found -> lines.add("variable " + found.group(1)));
        }
      }
    }
  }
}
