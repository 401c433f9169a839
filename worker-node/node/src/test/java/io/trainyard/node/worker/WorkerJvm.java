package io.trainyard.node.worker;

import io.trainyard.localcluster.launch.NodeJvmTuning;
import io.trainyard.localcluster.launch.ThreadLimit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts a program of the tests with the memory and the compilers of a worker with two threads. */
public final class WorkerJvm {
  private WorkerJvm() {}

  public static ProcessBuilder of(Class<?> main, String argument) {
    Path natives = Path.of(System.getProperty("user.home"), ".javacpp", "cache");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError"));
    command.addAll(NodeJvmTuning.forThisMachine().workerFlags(natives, new ThreadLimit(2)));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName(), argument));
    return new ProcessBuilder(command).redirectErrorStream(true);
  }
}
