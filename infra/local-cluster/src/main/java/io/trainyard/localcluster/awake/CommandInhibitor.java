package io.trainyard.localcluster.awake;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a tool that prevents sleep for as long as its own child runs. That child is {@code cat},
 * which ends with its input, and so with this process. For one thread.
 */
final class CommandInhibitor implements SleepInhibitor {
  private static final Logger LOG = LoggerFactory.getLogger(CommandInhibitor.class);

  private final List<List<String>> commands;
  private int next;
  private @Nullable Process tool;

  /**
   * @param commands the best one first; if one is missing or ends, the next takes its place
   */
  CommandInhibitor(List<List<String>> commands) {
    this.commands = commands;
  }

  @Override
  public boolean set(boolean awake) {
    if (!awake) {
      release();
      next = 0;
      return true;
    }
    while (tool == null || !tool.isAlive()) {
      release();
      if (next == commands.size()) {
        return false;
      }
      tool = start(commands.get(next++));
    }
    return true;
  }

  private static @Nullable Process start(List<String> command) {
    List<String> words = new ArrayList<>(command);
    words.add("cat");
    try {
      return new ProcessBuilder(words)
          .redirectErrorStream(true)
          .redirectOutput(Redirect.DISCARD)
          .start();
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("{} cannot be started", command.get(0));
      return null;
    }
  }

  private void release() {
    Process running = tool;
    tool = null;
    if (running != null) {
      try {
        running.getOutputStream().close();
      } catch (IOException e) {
        LOG.atDebug().setCause(e).log("the input of the tool against sleep did not close");
        running.destroy();
      }
    }
  }
}
