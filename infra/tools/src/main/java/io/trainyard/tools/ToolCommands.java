package io.trainyard.tools;

import io.trainyard.cli.CommandProvider;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.tools.bench.BenchCommand;
import io.trainyard.tools.soak.SoakCommand;
import java.util.List;

/** Adds {@code bench} and {@code soak} to the command line. */
public final class ToolCommands implements CommandProvider {
  @Override
  public List<Object> commands(CommandContext context) {
    return List.of(new BenchCommand(context), new SoakCommand(context.terminal().console()));
  }
}
