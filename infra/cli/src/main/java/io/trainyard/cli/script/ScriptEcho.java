package io.trainyard.cli.script;

import io.trainyard.cli.terminal.Console;
import io.trainyard.localcluster.install.SystemRequirements;
import io.trainyard.system.script.ScriptLaunch.Echo;
import io.trainyard.system.script.ScriptLaunch.Outlet;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.jline.terminal.impl.jni.JniTerminalProvider;
import org.jline.terminal.spi.SystemStream;
import org.jline.utils.Signals;
import org.jspecify.annotations.Nullable;

/** Connects the outputs of a local script with those of this command. For one thread. */
final class ScriptEcho {
  private final List<PseudoTerminal> terminals = new ArrayList<>();
  private final Console console;
  private final ScriptMessages messages;

  ScriptEcho(Console console, ScriptMessages messages) {
    this.console = console;
    this.messages = messages;
  }

  /** With JSON, both outputs go to the error stream. */
  Echo open(boolean json) {
    Echo echo = new Echo(json ? error() : output(), error());
    if (!terminals.isEmpty()) {
      // A suspended command is not told of a new size.
      for (String signal : List.of("WINCH", "CONT")) {
        var _ = Signals.register(signal, () -> terminals.forEach(PseudoTerminal::resize));
      }
    }
    return echo;
  }

  private Outlet output() {
    return new Outlet(stream(console.writer(), FileDescriptor.out), terminal(SystemStream.Output));
  }

  private Outlet error() {
    return new Outlet(
        stream(console.errorWriter(), FileDescriptor.err), terminal(SystemStream.Error));
  }

  /** Unlike System.out, these streams tell when their reader has gone. */
  private OutputStream stream(PrintWriter writer, FileDescriptor descriptor) {
    return SystemRequirements.isWindows() && console.isTerminal()
        ? new DecodedOutput(writer)
        : new FileOutputStream(descriptor);
  }

  private @Nullable PseudoTerminal terminal(SystemStream stream) {
    if (SystemRequirements.isWindows()) {
      return null;
    }
    try {
      JniTerminalProvider provider = new JniTerminalProvider();
      if (!provider.isSystemStream(stream)) {
        return null;
      }
      terminals.add(PseudoTerminal.open(provider, stream));
      return terminals.getLast();
    } catch (IOException | RuntimeException | LinkageError e) {
      if (console.isTerminal() && stream == SystemStream.Output) {
        messages.say("The script gets no terminal: " + e);
      }
      return null;
    }
  }
}
