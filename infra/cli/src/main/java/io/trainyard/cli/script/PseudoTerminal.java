package io.trainyard.cli.script;

import io.trainyard.system.script.ScriptLaunch;
import java.io.File;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.jline.terminal.Attributes;
import org.jline.terminal.impl.jni.JniNativePty;
import org.jline.terminal.impl.jni.JniTerminalProvider;
import org.jline.terminal.spi.Pty;
import org.jline.terminal.spi.SystemStream;

/**
 * Stands in for the user's terminal on one output of a script. The script keeps the real one as its
 * input and its controlling terminal, so keys and signals reach it directly. Not for Windows.
 */
record PseudoTerminal(Pty real, JniNativePty own) implements ScriptLaunch.Terminal {
  static PseudoTerminal open(JniTerminalProvider provider, SystemStream stream) throws IOException {
    Pty real = provider.current(stream);
    Attributes attributes = real.getAttr();
    // The real terminal translates the line breaks.
    attributes.setOutputFlag(Attributes.OutputFlag.OPOST, false);
    return new PseudoTerminal(real, (JniNativePty) provider.open(attributes, real.getSize()));
  }

  void resize() {
    try {
      own.setSize(real.getSize());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public File device() {
    return new File(own.getName());
  }

  @Override
  public InputStream output() {
    return new FilterInputStream(own.getMasterInput()) {
      private boolean ended;

      @Override
      public int read(byte[] bytes, int from, int length) {
        int count;
        try {
          count = in.read(bytes, from, length);
        } catch (IOException lastWriterHasGone) {
          // Linux reports the end of the output as an error.
          count = -1;
        }
        ended = count < 0;
        return count;
      }

      // A command without a controlling terminal has acquired this one, and would be hung up.
      @Override
      public void close() throws IOException {
        if (!ended) {
          in.close();
        }
      }
    };
  }

  @Override
  public void release() throws IOException {
    own.getSlaveOutput().close();
  }
}
