package io.trainyard.cli;

import io.trainyard.cli.command.ClusterAccess;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.Console;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.team.Person;
import io.trainyard.localcluster.LocalClusterException;
import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Prints a failure as one sentence on the error stream. The exit code is 1, or 2 with a reference
 * to the help after wrong usage.
 */
public final class CommandFailureHandler
    implements IExecutionExceptionHandler, IParameterExceptionHandler {
  private final Console console;
  private final ClusterAccess cluster;

  /**
   * @param cluster the cluster that the commands use
   */
  public CommandFailureHandler(Console console, ClusterAccess cluster) {
    this.console = console;
    this.cluster = cluster;
  }

  @Override
  public int handleExecutionException(Exception failure, CommandLine command, ParseResult parsed) {
    return failure instanceof UsageException
        ? usage(String.valueOf(failure.getMessage()), command)
        : report(failure);
  }

  /** Prints a failure of a command that was used correctly, and returns the exit code. */
  public int report(Exception failure) {
    PrintWriter err = console.errorWriter();
    boolean worded =
        failure instanceof LocalClusterException || failure instanceof TrainyardException;
    err.println(worded ? sentence(failure) : "Unexpected error: " + Words.safe(failure.toString()));
    if (!worded && "1".equals(console.environment().get("TRAINYARD_TRACE"))) {
      failure.printStackTrace(err);
    }
    return ExitCode.SOFTWARE;
  }

  @Override
  public int handleParseException(ParameterException failure, String[] arguments) {
    CommandLine command = failure.getCommandLine();
    UnmatchedArgumentException.printSuggestions(failure, console.errorWriter());
    return usage(String.valueOf(failure.getMessage()), command);
  }

  private int usage(String sentence, CommandLine command) {
    console.errorWriter().println(Words.safe(sentence));
    String name = command.getCommandSpec().qualifiedName();
    console.errorWriter().println("See `" + name + " --help`.");
    return ExitCode.USAGE;
  }

  private String sentence(Exception failure) {
    String sentence = Words.safe(String.valueOf(failure.getMessage()));
    if (failure instanceof TrainyardException known
        && known.code() == ErrorCode.MASTER_UNAVAILABLE) {
      return cluster.refusal().map(Words::safe).orElse(sentence);
    }
    boolean refused =
        failure instanceof TrainyardException known && known.code() == ErrorCode.UNAUTHORIZED;
    if (!refused) {
      return sentence;
    }
    return cluster.token().startsWith(Person.TOKEN_PREFIX)
        ? sentence + " `trainyard leave` returns to your own data."
        : "%s The access token in %s belongs to another cluster."
            .formatted(sentence, cluster.headerFile().resolveSibling("token"));
  }
}
