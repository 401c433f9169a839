package io.trainyard.system.script;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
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
  public record Echo(Outlet out, Outlet err) {}

  /**
   * The way of one output.
   *
   * @param terminal what the process writes to; null for a pipe
   */
  public record Outlet(OutputStream stream, @Nullable Terminal terminal) {
    Redirect redirect() {
      return terminal == null ? Redirect.PIPE : Redirect.appendTo(terminal.device());
    }

    OutputPump pump(InputStream pipe, Consumer<String> log) {
      return OutputPump.start(terminal == null ? pipe : terminal.output(), stream, log);
    }

    void release() throws IOException {
      if (terminal != null) {
        terminal.release();
      }
    }
  }

  /** A pseudo-terminal for one process. */
  public interface Terminal {
    File device();

    /** What is written to the device. It ends after {@link #release}, once all of it is read. */
    InputStream output();

    void release() throws IOException;
  }
}
