package io.trainyard.system.script;

import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A process to start. It inherits the variables of this process, except Trainyard's own.
 *
 * @param environment variables to set besides, such as CUDA_VISIBLE_DEVICES
 * @param echo null for a process without input, whose output only the run keeps
 */
public record ScriptLaunch(
    List<String> command, Path folder, Map<String, String> environment, @Nullable Echo echo) {
  /** Where the output of a process goes unchanged. It also reads the input of this process. */
  public record Echo(OutputStream out, OutputStream err) {}
}
