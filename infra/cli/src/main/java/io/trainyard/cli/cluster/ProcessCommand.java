package io.trainyard.cli.cluster;

import io.trainyard.cli.terminal.Console;
import java.util.concurrent.Callable;

/** A command that starts, stops or inspects processes on this computer. */
public abstract class ProcessCommand implements Callable<Integer> {
  protected final Console console;
  protected final ChosenCluster cluster;

  protected ProcessCommand(Console console, ChosenCluster cluster) {
    this.console = console;
    this.cluster = cluster;
  }
}
