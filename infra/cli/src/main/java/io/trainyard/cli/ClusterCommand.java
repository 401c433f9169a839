package io.trainyard.cli;

import java.util.concurrent.Callable;
import picocli.CommandLine.Option;

/** A command that uses a cluster and can print its result as one JSON object. */
public abstract class ClusterCommand implements Callable<Integer> {
  protected final CommandContext context;

  @Option(names = "--json", description = "Print one JSON object.")
  protected boolean json;

  protected ClusterCommand(CommandContext context) {
    this.context = context;
  }
}
