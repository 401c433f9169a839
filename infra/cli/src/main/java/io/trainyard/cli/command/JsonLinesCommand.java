package io.trainyard.cli.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Option;

/** A command that uses a cluster and can print each of its results as a line of JSON. */
public abstract class JsonLinesCommand implements Callable<Integer> {
  public static final String JSON_HELP = "Print JSON, one object per line.";

  protected final CommandContext context;

  @Option(names = "--json", description = JSON_HELP)
  protected boolean json;

  protected JsonLinesCommand(CommandContext context) {
    this.context = context;
  }
}
