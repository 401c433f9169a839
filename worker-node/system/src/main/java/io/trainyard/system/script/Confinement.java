package io.trainyard.system.script;

import java.io.IOException;
import java.util.Map;

/** Keeps a process from what belongs to the owner of the computer. */
public interface Confinement {
  /** For a script that its user has started. */
  Confinement NONE = new Confinement() {};

  /** Changes the variables that the process would inherit. */
  default void inherit(Map<String, String> variables) {}

  /** Starts the process, whose command and variables are complete. */
  default Process start(ProcessBuilder process) throws IOException {
    return process.start();
  }
}
