package io.trainyard.system.script;

import io.trainyard.contract.cluster.ScriptOffer.Gpu;
import io.trainyard.system.script.queue.Gpus;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Keeps a process from what belongs to the owner of the computer. */
public interface Confinement {
  /** For a script that its user has started. */
  Confinement NONE = new Confinement() {};

  /** Changes the variables that the process would inherit. */
  default void inherit(Map<String, String> variables) {}

  /** Returns nvidia-smi's indexes of the GPUs that the process may use. Can take seconds. */
  default List<String> gpus() {
    return Gpus.find(System.getenv()).stream().map(Gpu::id).toList();
  }

  /** Starts the process, whose command and variables are complete. */
  default Process start(ProcessBuilder process) throws IOException {
    return process.start();
  }
}
