package io.trainyard.node.worker.script;

import io.trainyard.system.file.PatientFiles;
import io.trainyard.system.script.queue.Bubblewrap.Access;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Python of a script: a cached virtual environment if its folder has a requirements.txt, and
 * otherwise that of the computer.
 *
 * @param variables what the script gets besides those of its enclosure
 * @param python empty if the computer has none
 */
record PythonEnvironment(
    Enclosure enclosure, Map<String, String> variables, Optional<Path> python) {
  private static final boolean WINDOWS = File.separatorChar == '\\';
  private static final Pattern DIST_INFO = Pattern.compile("^([\\w.]+)-([^-]+)\\.dist-info$");

  static PythonEnvironment prepare(ScriptFolder script, ScriptCache cache, Enclosure enclosure)
      throws IOException, InterruptedException {
    OwnClient client = OwnClient.unpack(script.work().resolve("client"));
    enclosure.allow(Access.READ, client.folder());
    PythonEnvironment none =
        new PythonEnvironment(enclosure, client.variables(enclosure.variables()), Optional.empty());
    PythonEnvironment plain =
        enclosure.python().map(it -> none.with(Path.of(it.executable()), Map.of())).orElse(none);
    Path file = script.folder().resolve("requirements.txt");
    if (!Files.isRegularFile(file)) {
      return plain.withHooks(client);
    }
    Requirements requirements = Requirements.parse(Files.readAllBytes(file));
    Path folder =
        cache.get(
            plain.key(requirements, client, script),
            entry -> plain.make(entry, script, requirements, client),
            script.steps().waiting("Another worker of this computer is making the environment."));
    return plain.in(folder).withHooks(client);
  }

  /** Comes last, because pip needs no hooks. */
  private PythonEnvironment withHooks(OwnClient client) {
    Map<String, String> hooked = new HashMap<>(variables);
    hooked.put("PYTHONPATH", client.files().pythonPath(variables.getOrDefault("PYTHONPATH", "")));
    return new PythonEnvironment(enclosure, hooked, python);
  }

  private String key(Requirements requirements, OwnClient client, ScriptFolder script)
      throws IOException {
    Map<String, String> ofPip = new TreeMap<>(script.job().variables());
    String lines = requirements.lines().toString();
    ofPip.keySet().removeIf(name -> !name.startsWith("PIP_") && !lines.contains("${" + name + "}"));
    return "env-"
        + ScriptCache.shortHash(
            List.of(
                required(),
                enclosure.python().orElseThrow().version(),
                client.dependencies(),
                requirements.lines(),
                ofPip,
                requirements.local() ? script.job().folder() : ""));
  }

  private PythonEnvironment in(Path environment) {
    enclosure.allow(Access.WRITE, environment);
    return with(
        environment.resolve(WINDOWS ? "Scripts/python.exe" : "bin/python"),
        Map.of("VIRTUAL_ENV", environment.toString()));
  }

  /** Puts this Python's folder first in PATH, so that its tools, such as torchrun, are found. */
  private PythonEnvironment with(Path program, Map<String, String> further) {
    Map<String, String> inherited = enclosure.variables();
    String path =
        inherited.keySet().stream().filter("PATH"::equalsIgnoreCase).findFirst().orElse("PATH");
    Map<String, String> activated = new HashMap<>(variables);
    activated.putAll(further);
    activated.put(
        path, program.getParent() + File.pathSeparator + inherited.getOrDefault(path, ""));
    return new PythonEnvironment(enclosure, activated, Optional.of(program));
  }

  /**
   * Installs in two steps, because pip wants hashes for all packages if the file has one. The
   * second only adds what is missing, in versions that fit those of the first.
   */
  private void make(Path entry, ScriptFolder script, Requirements requirements, OwnClient client)
      throws IOException, InterruptedException {
    script
        .steps()
        .say("Making an environment for requirements.txt, which this computer then keeps.");
    // Beside the original, so that its paths keep their meaning; and before the script's code can
    // put a link there.
    Path file =
        Files.write(script.folder().resolve(".trainyard-requirements.txt"), requirements.lines());
    PythonEnvironment made = in(entry);
    enclosure.prepare(
        "Making a virtual environment", List.of(required(), "-m", "venv", "" + entry), variables);
    made.pip("Installing requirements.txt", client, List.of("-r", file.toString()));
    PatientFiles.delete(file);
    List<String> installed = installedIn(entry);
    Path pins = Files.write(client.folder().resolve("installed.txt"), installed);
    List<String> missing =
        client.dependencies().stream().filter(needed -> lacks(installed, needed)).toList();
    if (!missing.isEmpty()) {
      Stream<String> options = Stream.of("--prefer-binary", "-c", pins.toString());
      made.pip(
          "Installing what Trainyard's client needs",
          client,
          Stream.concat(options, missing.stream()).toList());
    }
  }

  /** Lists the packages of a virtual environment, each as "name==version". */
  private static List<String> installedIn(Path environment) throws IOException {
    try (Stream<Path> files = Files.walk(environment, 4)) {
      return files
          .filter(file -> file.resolveSibling("").endsWith("site-packages"))
          .flatMap(file -> DIST_INFO.matcher(file.getFileName().toString()).results())
          .map(found -> found.group(1).toLowerCase(Locale.ROOT) + "==" + found.group(2))
          .toList();
    }
  }

  private static boolean lacks(List<String> installed, String requirement) {
    String name = requirement.split("[^\\w.-]", 2)[0].replace('-', '_');
    return installed.stream().noneMatch(pin -> pin.startsWith(name + "=="));
  }

  private void pip(String purpose, OwnClient client, List<String> packages)
      throws IOException, InterruptedException {
    Stream<String> install =
        Stream.of(required(), "-m", "pip", "install", "--no-input", "--disable-pip-version-check");
    Map<String, String> all = new HashMap<>(variables);
    all.putAll(client.buildVariables(enclosure.variables()));
    enclosure.prepare(purpose, Stream.concat(install, packages.stream()).toList(), all);
  }

  List<String> command(List<String> given) throws IOException {
    List<String> command = new ArrayList<>(given);
    if (InstalledPython.NAMES.contains(given.get(0).replaceFirst("\\.exe$", ""))) {
      command.set(0, required());
    }
    return command;
  }

  /** Returns the command that starts the given one once for each rank of this worker. */
  List<String> inRanks(List<String> command) throws IOException {
    List<String> launcher = List.of(required(), "-m", "_trainyard.ranks.launch");
    return Stream.concat(launcher.stream(), command.stream()).toList();
  }

  private String required() throws IOException {
    return python
        .orElseThrow(
            () -> new IOException("This computer has no Python in the PATH of its workers."))
        .toString();
  }
}
