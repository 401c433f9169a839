package io.trainyard.cli.command;

import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that only groups subcommands; without one of them, it shows its help. */
public abstract class CommandGroup implements Callable<Integer> {
  @SuppressWarnings("NullAway.Init") // picocli sets it before call()
  @Spec
  private CommandSpec spec;

  /**
   * Adds subcommands in the order in which the help lists them; picocli would sort methods by name.
   *
   * @param subcommands command objects, or names of the parent's methods with {@code @Command}
   */
  public static CommandLine inOrder(Object parent, Object... subcommands) {
    CommandLine line = new CommandLine(parent);
    for (Object subcommand : subcommands) {
      line.addSubcommand(
          subcommand instanceof String method
              ? CommandLine.getCommandMethods(parent.getClass(), method).get(0)
              : subcommand);
    }
    return line;
  }

  @Override
  public Integer call() {
    spec.commandLine().usage(spec.commandLine().getErr());
    return ExitCode.USAGE;
  }
}
