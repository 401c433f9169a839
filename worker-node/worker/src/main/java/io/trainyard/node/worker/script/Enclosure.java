package io.trainyard.node.worker.script;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.system.file.ProcFiles;
import io.trainyard.system.script.Confinement;
import io.trainyard.system.script.ScriptLaunch;
import io.trainyard.system.script.queue.Bubblewrap.Access;
import io.trainyard.system.script.queue.Bubblewrap.Mount;
import io.trainyard.system.script.queue.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The surroundings of a queued script and its pip: their variables, a home of their own, and the
 * sandbox if the computer has one. For the thread of that script.
 */
final class Enclosure implements Confinement {
  private final Map<String, String> variables = new HashMap<>();
  private final MemoryWatch memory = new MemoryWatch(ProcFiles.MEMORY);
  private final ScriptFolder script;
  private final Map<String, String> owner;
  private final Optional<Sandbox> sandbox;
  private final Optional<InstalledPython> python;
  private List<String> gpuIds = List.of();

  Enclosure(
      ScriptFolder script, Optional<Sandbox> sandbox, ScriptCache cache, Map<String, String> owner)
      throws IOException, InterruptedException {
    this.owner = owner;
    this.script = script;
    this.sandbox = sandbox;
    this.python = InstalledPython.find(owner, script.work());
    OwnerSettings settings =
        OwnerSettings.of(python.map(InstalledPython::variables).orElse(Map.of()), owner);
    Path home = Files.createDirectories(script.work().resolve("home"));
    Path downloads = cache.downloads(script.steps().waiting("Another worker is using the cache."));
    variables.putAll(settings.variables());
    variables.putAll(
        Map.of("HOME", "" + home, "USERPROFILE", "" + home, "XDG_CACHE_HOME", "" + downloads));
    if (sandbox.isPresent()) {
      furnish(sandbox.get(), settings, home, downloads);
    }
    variables.putAll(script.job().variables());
  }

  private void furnish(Sandbox box, OwnerSettings settings, Path home, Path downloads)
      throws IOException {
    Stream<Path> ofPython = python.isPresent() ? python.get().files() : Stream.empty();
    for (Path file : Stream.concat(ofPython, settings.files()).toList()) {
      box.show(file);
    }
    Path temporary = Files.createDirectories(script.work().resolve("tmp"));
    box.add(Access.WRITE.to(script.folder()));
    box.add(Access.WRITE.to(home));
    box.add(new Mount(Access.WRITE, downloads, home.resolve(".cache")));
    box.add(new Mount(Access.WRITE, temporary, Path.of("/tmp")));
    variables.keySet().removeAll(List.of("TMP", "TEMP", "USERPROFILE", "XDG_CACHE_HOME"));
    variables.put("TMPDIR", "/tmp");
  }

  void give(GpuLease lease) throws IOException {
    gpuIds = lease.ids();
    GpuAccess gpus = GpuAccess.of(lease.ids(), sandbox.isPresent(), owner);
    variables.putAll(gpus.variables());
    gpus.devicesIn(Path.of("/dev")).forEach(device -> allow(Access.DEVICE, device));
  }

  Optional<InstalledPython> python() {
    return python;
  }

  /** Those of the owner that it gets, and those of its person. */
  Map<String, String> variables() {
    return variables;
  }

  void allow(Access access, Path folder) {
    sandbox.ifPresent(box -> box.add(access.to(folder)));
  }

  ScriptEnd run(List<String> command, Map<String, String> further) throws InterruptedException {
    ScriptEnd end = script.steps().host().run(launch(command, further), this);
    return memory.hasKilled()
        ? new ScriptEnd(RunState.FAILED, MemoryWatch.REASON, end.exitCode())
        : end;
  }

  /** Throws unless the program succeeds. */
  void prepare(String purpose, List<String> command, Map<String, String> further)
      throws IOException, InterruptedException {
    ScriptEnd end = script.steps().host().prepare(launch(command, further), this);
    script.steps().checkStop();
    if (end.state() != RunState.SUCCEEDED) {
      String why = memory.hasKilled() ? "the memory was full." : "the output says why.";
      throw new IOException(purpose + " has failed; " + why);
    }
  }

  private ScriptLaunch launch(List<String> command, Map<String, String> further) {
    return new ScriptLaunch(command, script.folder(), further, null);
  }

  @Override
  public void inherit(Map<String, String> inherited) {
    inherited.clear();
    inherited.putAll(variables);
  }

  @Override
  public List<String> gpus() {
    return gpuIds;
  }

  /** Java would look for the program in the worker's PATH, and so miss those of the environment. */
  @Override
  public Process start(ProcessBuilder process) throws IOException {
    String name = process.command().get(0);
    Optional<Path> program =
        name.matches(".*[/\\\\].*")
            ? Optional.of(script.folder().resolve(name))
            : Programs.find(name, process.environment());
    if (sandbox.isEmpty()) {
      List<String> command = new ArrayList<>(process.command());
      program.ifPresent(found -> command.set(0, found.toString()));
      process.command(command);
    } else if (program.filter(Files::exists).isEmpty()) {
      throw new IOException("No such file or directory");
    }
    Process started = sandbox.map(box -> box.around(process)).orElse(process).start();
    memory.watch(started);
    return started;
  }
}
