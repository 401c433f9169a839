package io.trainyard.cli.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Option;

/** A command that uses a cluster and can print each of its results as a line of JSON. */
public abstract class JsonLinesCommand implements Callable<Integer> {
  protected final CommandContext context;

  @Option(names = "--json", description = "Print JSON, one object per line.")
  protected boolean json;

  protected JsonLinesCommand(CommandContext context) {
    this.context = context;
  }
}
