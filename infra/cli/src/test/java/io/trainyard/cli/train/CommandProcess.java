package io.trainyard.cli.train;

import io.trainyard.cli.ClientCommands;
import io.trainyard.cli.command.ClusterAccess;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Runs a command in a separate process; the first argument is the address of the cluster. */
@Command(name = "trainyard")
final class CommandProcess {
  private CommandProcess() {}

  public static void main(String[] args) {
    CommandContext context =
        new CommandContext(
            TerminalOutput.of(Console.ofThisProcess()),
            new At(URI.create(args[0])),
            Clock.systemUTC());
    CommandLine program = ClientCommands.addTo(new CommandLine(new CommandProcess()), context);
    System.exit(program.execute(Arrays.copyOfRange(args, 1, args.length)));
  }

  private record At(URI address) implements ClusterAccess {
    @Override
    public TrainyardClient ensureUp(Console progress) {
      return client();
    }

    @Override
    public TrainyardClient client() {
      return new TrainyardClient(ClientConfig.of(List.of(address), "secret"));
    }

    @Override
    public OptionalLong memoryBytes() {
      return OptionalLong.empty();
    }

    @Override
    public String token() {
      return "secret";
    }

    @Override
    public Path headerFile() {
      return Path.of("auth-header");
    }
  }
}
