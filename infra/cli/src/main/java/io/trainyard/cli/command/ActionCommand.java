package io.trainyard.cli.command;

import io.trainyard.contract.codec.Words;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.PositionalParamSpec;

/** A command that acts on the one thing that it is given, and prints the action's sentence. */
@Command(mixinStandardHelpOptions = true)
public record ActionCommand(
    CommandContext context, PositionalParamSpec thing, UnaryOperator<String> action)
    implements Callable<Integer> {

  public static CommandLine of(
      CommandContext context, String label, String helpKey, UnaryOperator<String> action) {
    PositionalParamSpec.Builder thing =
        PositionalParamSpec.builder().index("0").arity("1").required(true).type(String.class);
    ActionCommand command =
        new ActionCommand(context, thing.paramLabel(label).descriptionKey(helpKey).build(), action);
    CommandLine line = new CommandLine(command);
    line.getCommandSpec().addPositional(command.thing());
    return line;
  }

  @Override
  public Integer call() {
    context.terminal().printSentence(Words.safe(action.apply(thing.getValue())));
    return ExitCode.OK;
  }
}
