package io.trainyard.system.script;

import io.trainyard.system.file.ProcFiles;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The processes of a script. One that has lost its parent still belongs to them if it was seen
 * before, or, on Linux, if it has inherited the script's variables. For one thread.
 */
final class ProcessTree {
  static final Duration GRACE = Duration.ofSeconds(3);
  private static final Duration TIME_TO_KILL = Duration.ofSeconds(1);

  private final Set<ProcessHandle> known = new LinkedHashSet<>();
  private final String mark;

  /**
   * @param mark a variable that only this script has, as NAME=value
   */
  ProcessTree(String mark) {
    this.mark = mark;
  }

  void add(ProcessHandle process) {
    known.removeIf(other -> !other.isAlive());
    known.add(process);
  }

  List<ProcessHandle> refresh() {
    // A zombie counts as alive, and stays in a container without an init process.
    known.removeIf(process -> !process.isAlive() || proc(process, "status").contains("State:\tZ"));
    known.stream()
        .filter(process -> process.parent().filter(known::contains).isEmpty())
        .flatMap(ProcessHandle::descendants)
        .filter(process -> !proc(process, "status").contains("State:\tZ"))
        .toList()
        .forEach(known::add);
    return List.copyOf(known);
  }

  /** Asks all to end, and kills those that remain. Windows knows no asking. */
  void end(Duration grace) {
    long start = System.nanoTime();
    List<ProcessHandle> alive = withOrphans();
    // Not those that start later, with which the script may save.
    Set<ProcessHandle> toAsk = new HashSet<>(alive);
    // A sandbox ends with its script, whose output and exit code would be lost with it.
    toAsk.removeIf(process -> proc(process, "comm").equals("bwrap\n"));
    while (!alive.isEmpty() && System.nanoTime() - start < grace.plus(TIME_TO_KILL).toNanos()) {
      alive.stream()
          .filter(process -> !servesItsParent(process))
          .filter(toAsk::remove)
          .forEach(ProcessHandle::destroy);
      if (System.nanoTime() - start > grace.toNanos()) {
        alive.forEach(ProcessHandle::destroyForcibly);
      }
      ProcessHandle first = alive.get(0);
      var _ = first.onExit().completeOnTimeout(first, 50, TimeUnit.MILLISECONDS).join();
      alive = withOrphans();
    }
    alive.forEach(ProcessHandle::destroyForcibly);
  }

  /** PyTorch raises an error in a script that is saving if a worker of its data loader ends. */
  private boolean servesItsParent(ProcessHandle process) {
    Optional<String> line = process.info().commandLine();
    return process
        .parent()
        .filter(known::contains)
        .filter(parent ->
            line.orElse("").contains("from multiprocessing.")
                || (line.isPresent() && line.equals(parent.info().commandLine())))
        .isPresent();
  }

  private List<ProcessHandle> withOrphans() {
    ProcessHandle.allProcesses()
        .filter(process -> proc(process, "environ").contains(mark))
        .forEach(known::add);
    return refresh();
  }

  private static String proc(ProcessHandle process, String file) {
    return ProcFiles.text(ProcFiles.ofProcess(process.pid(), file));
  }
}
