package io.trainyard.launcher.cli;

import io.trainyard.launcher.cli.bench.BenchCommand;
import io.trainyard.launcher.cli.soak.SoakCommand;
import java.util.List;

/** Adds {@code bench} and {@code soak} to the command line. */
public final class ToolCommands implements CommandProvider {
  @Override
  public List<Object> commands(CommandContext context) {
    return List.of(new BenchCommand(context), new SoakCommand(context.terminal().console()));
  }
}
