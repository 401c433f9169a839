package io.trainyard.cli;

import io.trainyard.cli.cluster.BackupCommand;
import io.trainyard.cli.cluster.ChosenCluster;
import io.trainyard.cli.cluster.DownCommand;
import io.trainyard.cli.cluster.InterruptedWorkStrategy;
import io.trainyard.cli.cluster.JoinCommand;
import io.trainyard.cli.cluster.LeaveCommand;
import io.trainyard.cli.cluster.PruneCommand;
import io.trainyard.cli.cluster.RecoverCommand;
import io.trainyard.cli.cluster.RestoreCommand;
import io.trainyard.cli.cluster.RotateCommand;
import io.trainyard.cli.cluster.StartCommand;
import io.trainyard.cli.cluster.StatusCommand;
import io.trainyard.cli.cluster.StorageCommand;
import io.trainyard.cli.cluster.UnshareCommand;
import io.trainyard.cli.cluster.UpCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.FilePatterns;
import io.trainyard.cli.command.ProgramVersion;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.doctor.DoctorCommand;
import io.trainyard.cli.people.InviteCommand;
import io.trainyard.cli.people.PeopleCommand;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.window.DesktopCommand;
import io.trainyard.cli.worker.WorkerCommand;
import io.trainyard.localcluster.home.ClusterKind;
import io.trainyard.localcluster.windows.WideArguments;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "trainyard",
    mixinStandardHelpOptions = true,
    versionProvider = ProgramVersion.class,
    synopsisSubcommandLabel = "[COMMAND]")
public final class Main implements Callable<Integer> {
  @SuppressWarnings("NullAway.Init") // Set by picocli before anything runs.
  @Spec
  private CommandSpec spec;

  private final Console console;
  private final ChosenCluster cluster;

  private Main(Console console, ChosenCluster cluster) {
    this.console = console;
    this.cluster = cluster;
  }

  @Option(names = "--cluster", paramLabel = "embedded|box|compose")
  void choose(ClusterKind kind) {
    cluster.choose(kind);
  }

  public static void main(String[] given) {
    String[] args = WideArguments.of(Main.class, given);
    Console console = Console.ofThisProcess();
    boolean windowOnly = List.of(args).equals(List.of("desktop")) || args.length == 0;
    int exitCode =
        windowOnly && DesktopCommand.canOpen(console)
            ? openWindow(console)
            : execute(console, args);
    System.exit(exitCode);
  }

  /** Runs a command, and returns its exit code. */
  public static int execute(Console console, String... args) {
    String first = args.length == 0 ? "" : args[0];
    FilePatterns patterns =
        new FilePatterns(() -> commandLine(console, first), FilePatterns::isInvalidPath);
    try {
      return commandLine(console, first)
          .setExpandAtFiles(!runsScript(args))
          .execute(patterns.expand(args));
    } catch (UsageException e) {
      console.errorWriter().println(e.getMessage());
      return CommandLine.ExitCode.USAGE;
    }
  }

  /** An argument such as {@code @options.txt} then belongs to the script. */
  private static boolean runsScript(String[] args) {
    return String.join(" ", args).matches("(?s)(--cluster[ =]\\S+ )?(run|search.* --) .*");
  }

  /** Leaves out picocli, which would delay the window. */
  private static int openWindow(Console console) {
    ChosenCluster cluster = new ChosenCluster(console);
    try {
      return new DesktopCommand(console, cluster).call();
    } catch (Exception e) {
      return new CommandFailureHandler(console, cluster).report(e);
    }
  }

  public static CommandLine commandLine(Console console) {
    return commandLine(console, "");
  }

  /** If the word names a command, the others are left out. */
  private static CommandLine commandLine(Console console, String firstWord) {
    ChosenCluster cluster = new ChosenCluster(console);
    CommandLine root = new CommandLine(new Main(console, cluster));
    CommandContext context =
        new CommandContext(
            TerminalOutput.of(console), cluster, Clock.system(ZoneId.systemDefault()));
    Subcommands commands = new Subcommands();
    commands.add("desktop", () -> new DesktopCommand(console, cluster));
    commands.add("start", () -> new StartCommand(console, cluster));
    commands.add("up", () -> new UpCommand(console, cluster));
    commands.add("down", () -> new DownCommand(console, cluster));
    commands.add("status", () -> new StatusCommand(console, cluster));
    commands.add("invite", () -> new InviteCommand(context, cluster));
    commands.add("people", () -> new PeopleCommand(context, cluster));
    commands.add("join", () -> new JoinCommand(console));
    commands.add("leave", () -> new LeaveCommand(console));
    commands.add("unshare", () -> new UnshareCommand(console, cluster));
    commands.add("rotate", () -> new RotateCommand(console, cluster));
    commands.add("doctor", () -> new DoctorCommand(console, cluster));
    commands.add("rehearse", () -> new RehearseStartupCommand(console));

    ClientCommands.addTo(commands, context);
    commands.add("recover", () -> new RecoverCommand(console, cluster, context));
    commands.add("prune", () -> new PruneCommand(context));
    commands.add("storage", () -> new StorageCommand(console, cluster, context));
    commands.add("backup", () -> new BackupCommand(console, cluster));
    commands.add("restore", () -> new RestoreCommand(console, cluster));
    commands.add("worker", () -> WorkerCommand.with(console, cluster, context));
    commands.addTo(root, firstWord).setOut(console.writer()).setErr(console.errorWriter());
    CommandFailureHandler failures = new CommandFailureHandler(console, cluster);
    root.setExecutionExceptionHandler(failures).setParameterExceptionHandler(failures);
    root.setExecutionStrategy(new InterruptedWorkStrategy(console, cluster));
    root.setCaseInsensitiveEnumValuesAllowed(true);
    return root;
  }

  /** Opens the control center, or prints the help if there is no display. */
  @Override
  public Integer call() throws Exception {
    if (DesktopCommand.canOpen(console)) {
      return new DesktopCommand(console, cluster).call();
    }
    spec.commandLine().usage(spec.commandLine().getOut());
    return 0;
  }
}
