import io.trainyard.cli.Main;
import io.trainyard.cli.terminal.Console;
import picocli.CommandLine;

/** Prints the help of every command as Markdown, for the page docs/reference/options.md. */
final class PrintOptions {
  public static void main(String[] args) {
    print(Main.commandLine(Console.ofThisProcess()));
  }

  private static void print(CommandLine command) {
    String help = command.getUsageMessage(CommandLine.Help.Ansi.OFF);
    System.out.printf("## %s%n```text%n%s```%n%n", command.getCommandSpec().qualifiedName(), help);
    command.getSubcommands().values().stream()
        .distinct() // An alias lists its command a second time.
        .filter(subcommand -> !subcommand.getCommandSpec().usageMessage().hidden())
        .forEach(PrintOptions::print);
  }
}
