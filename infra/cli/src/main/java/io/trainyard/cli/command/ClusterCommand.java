package io.trainyard.cli.command;

import io.trainyard.cli.text.Table;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** A command that uses a cluster and can print its result as one JSON object. */
public abstract class ClusterCommand implements Callable<Integer> {
  public static final String JSON_HELP = "Print one JSON object.";

  protected final CommandContext context;

  @Option(names = "--json", description = JSON_HELP)
  protected boolean json;

  protected ClusterCommand(CommandContext context) {
    this.context = context;
  }

  /** Prints the result as JSON or in sentences, and returns the exit code. */
  protected int answer(Object result, String... sentences) {
    return answer(result, List.of(sentences));
  }

  protected int answer(Object result, List<String> sentences) {
    context.terminal().printSentences(json, result, sentences);
    return ExitCode.OK;
  }

  /** Prints a list as JSON or as a table; the sentence stands in for a table without rows. */
  protected int answer(Object result, Table table, String empty) {
    context.terminal().printList(json, result, table, empty);
    return ExitCode.OK;
  }
}
