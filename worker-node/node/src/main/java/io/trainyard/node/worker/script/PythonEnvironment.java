package io.trainyard.node.worker.script;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.internal.file.Digests;
import io.trainyard.contract.internal.file.PatientFiles;
import io.trainyard.contract.internal.queue.Programs;
import io.trainyard.contract.internal.script.ScriptLaunch;
import io.trainyard.contract.script.ScriptJob;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Python of a script: a cached virtual environment if its folder has a requirements.txt, and
 * otherwise that of the computer.
 *
 * @param variables what the script gets besides those of the worker
 * @param python empty if the computer has none
 */
record PythonEnvironment(Map<String, String> variables, Optional<Path> python) {
  private static final boolean WINDOWS = File.separatorChar == '\\';
  private static final List<String> NAMES =
      WINDOWS ? List.of("py", "python", "python3") : List.of("python3", "python", "py");
  private static final Duration VERSION_TIMEOUT = Duration.ofSeconds(30);
  private static final int KEY_LENGTH = 16;

  static PythonEnvironment prepare(
      ScriptFolder script, ScriptCache cache, Map<String, String> inherited)
      throws IOException, InterruptedException {
    OwnClient client = OwnClient.unpack(script.work().resolve("client"));
    Optional<Path> found =
        NAMES.stream().flatMap(name -> Programs.find(name, inherited).stream()).findFirst();
    PythonEnvironment plain = new PythonEnvironment(client.variables(inherited), found);
    Path file = script.folder().resolve("requirements.txt");
    if (!Files.isRegularFile(file)) {
      return plain;
    }
    Requirements requirements = Requirements.parse(Files.readAllBytes(file));
    Path folder =
        cache.get(
            plain.key(requirements, client, script.job()),
            entry -> {
              script
                  .steps()
                  .say(
                      "Making an environment for requirements.txt, which this computer then keeps.");
              plain.run(
                  script, "Making a virtual environment", List.of("-m", "venv", entry.toString()));
              plain.in(entry, inherited).install(script, requirements, client);
            },
            script.steps().waiting("Another worker of this computer is making the environment."));
    return plain.in(folder, inherited);
  }

  /** It is short, because Windows limits the length of paths. */
  private String key(Requirements requirements, OwnClient client, ScriptJob job)
      throws IOException {
    String version = Programs.output(new ProcessBuilder(required(), "-VV"), VERSION_TIMEOUT);
    List<?> parts =
        List.of(
            required(),
            version,
            client.dependencies(),
            requirements.lines(),
            requirements.local() ? job.folder() : "");
    return "env-"
        + HexFormat.of()
            .formatHex(Digests.sha256().digest(Json.bytes(parts)))
            .substring(0, KEY_LENGTH);
  }

  private PythonEnvironment in(Path environment, Map<String, String> inherited) {
    Path programs = environment.resolve(WINDOWS ? "Scripts" : "bin");
    String path =
        inherited.keySet().stream().filter("PATH"::equalsIgnoreCase).findFirst().orElse("PATH");
    Map<String, String> activated = new HashMap<>(variables);
    activated.put("VIRTUAL_ENV", environment.toString());
    activated.put(path, programs + File.pathSeparator + inherited.getOrDefault(path, ""));
    return new PythonEnvironment(
        activated, Optional.of(programs.resolve(WINDOWS ? "python.exe" : "python")));
  }

  /** In two steps, because pip wants hashes for all packages if the file has one. */
  private void install(ScriptFolder script, Requirements requirements, OwnClient client)
      throws IOException, InterruptedException {
    // Beside the original, so that its paths keep their meaning.
    Path file =
        Files.write(script.folder().resolve(".trainyard-requirements.txt"), requirements.lines());
    pip(script, "Installing requirements.txt", List.of("-r", file.toString()));
    PatientFiles.delete(file);
    pip(script, "Installing what Trainyard's client needs", client.dependencies());
  }

  private void pip(ScriptFolder script, String purpose, List<String> packages)
      throws IOException, InterruptedException {
    Stream<String> install =
        Stream.of("-m", "pip", "install", "--no-input", "--disable-pip-version-check");
    run(script, purpose, Stream.concat(install, packages.stream()).toList());
  }

  private void run(ScriptFolder script, String purpose, List<String> arguments)
      throws IOException, InterruptedException {
    List<String> command = Stream.concat(Stream.of(required()), arguments.stream()).toList();
    script.steps().run(purpose, new ScriptLaunch(command, script.folder(), variables, null));
  }

  /** Java would look for the program in the worker's PATH, and so miss those of the environment. */
  List<String> command(List<String> given) throws IOException {
    List<String> command = new ArrayList<>(given);
    String name = given.get(0);
    if (NAMES.contains(name.replaceFirst("\\.exe$", ""))) {
      command.set(0, required());
    } else if (!name.contains("/")) {
      Programs.find(name, variables).ifPresent(program -> command.set(0, program.toString()));
    }
    return command;
  }

  private String required() throws IOException {
    return python
        .orElseThrow(
            () -> new IOException("This computer has no Python in the PATH of its workers."))
        .toString();
  }
}
