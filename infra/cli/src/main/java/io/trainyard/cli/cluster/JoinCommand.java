package io.trainyard.cli.cluster;

import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.text.PersonText;
import io.trainyard.client.TrainyardClient;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.SupervisorOptions;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.join.Guest;
import io.trainyard.localcluster.join.RemoteCluster;
import io.trainyard.localcluster.launch.ThreadLimit;
import io.trainyard.localcluster.port.RequestedPorts;
import io.trainyard.localcluster.sharing.ComputerName;
import io.trainyard.localcluster.sharing.GatewayAddress;
import io.trainyard.localcluster.sharing.Invitation;
import io.trainyard.localcluster.sharing.JoinToken;
import io.trainyard.localcluster.sharing.JoinedCluster;
import io.trainyard.localcluster.sharing.JoinedHome;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard join}: uses the cluster of another computer, perhaps with workers here. */
@Command(
    name = "join",
    mixinStandardHelpOptions = true,
    preprocessor = JoinCommand.TokenWithDash.class)
public final class JoinCommand implements Callable<Integer> {
  private final Console console;

  @Parameters(index = "0", paramLabel = "ADDRESS", descriptionKey = "address")
  private String address = "";

  @Parameters(index = "1..*", arity = "0..*", paramLabel = "TOKEN", descriptionKey = "token")
  private List<String> token = List.of();

  @Option(names = "--workers", paramLabel = "N")
  private @Nullable Integer workers;

  @Option(names = "--threads", paramLabel = "N")
  private @Nullable Integer threads;

  @Option(names = "--name")
  private @Nullable String name;

  /** A token of an earlier version can begin with a dash. After a blank, it is no option. */
  static final class TokenWithDash implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> words, CommandSpec command, ArgSpec argument, Map<String, Object> info) {
      words.replaceAll(word -> word.startsWith("-") && JoinToken.isToken(word) ? " " + word : word);
      return false;
    }
  }

  public JoinCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    GatewayAddress gateway = GatewayAddress.parse(address);
    TrainyardHome own = console.ownHome();
    JoinedHome joined = new JoinedHome(own);
    if (workers != null && workers < 1) {
      throw new UsageException("--workers must be at least 1.");
    }
    // These three can be refused, so they are checked before the token is used up.
    Topology topology = Topology.joined(workers == null ? Topology.standard().workers() : workers);
    ThreadLimit limit = threads == null ? null : new ThreadLimit(threads);
    RequestedPorts ports =
        RequestedPorts.parse(console.environment().getOrDefault("TRAINYARD_PORTS", ""));
    if (joined.exists()) {
      move(joined, gateway);
      return start(topology, ports, limit);
    }
    if (token.isEmpty()) {
      throw new UsageException("The token is missing; copy the whole line of the invitation.");
    }
    Invitation invitation = new Invitation(gateway, JoinToken.parse(typedToken()), null);
    if (!invitation.token().lends()) {
      return joinWithoutLending(own, invitation);
    }
    String given = new Guest(own).join(invitation, name());
    if (!given.equals(name())) {
      console.print("The name " + name() + " is taken, so this computer is " + given + ".");
    }
    console.print("This computer has joined as " + given + ", until you type `trainyard leave`.");
    return start(topology, ports, limit);
  }

  private int joinWithoutLending(TrainyardHome own, Invitation invitation)
      throws IOException, InterruptedException {
    if (workers != null || threads != null || name != null) {
      throw new UsageException(
          "--workers, --threads and --name need an invitation that was made with --lend.");
    }
    var _ = new Guest(own).join(invitation, name());
    TrainyardClient client = new RemoteClusterAccess(RemoteCluster.of(own).orElseThrow()).client();
    console.print("You have joined the cluster at " + client.master().getAuthority() + ".");
    console.print(PersonText.you(client.people().me()));
    console.print("Commands, the window and Python now use it, until you type `trainyard leave`.");
    console.print("Everyone there can read all datasets, runs and models, also yours.");
    return ExitCode.OK;
  }

  /** Updates the address of the cluster that this computer has already joined. */
  private void move(JoinedHome joined, GatewayAddress gateway)
      throws IOException, InterruptedException {
    LocalClusterFolder folder = joined.folder();
    JoinedCluster now = JoinedCluster.read(folder.joinedClusterFile());
    if (!token.isEmpty() || now.addresses().equals(gateway)) {
      throw new LocalClusterException(
          "This computer has already joined the cluster at "
              + now.address()
              + "; `trainyard up` starts its workers, and `trainyard leave` leaves it.");
    }
    now.at(gateway).write(folder.joinedClusterFile());
  }

  private Integer start(Topology topology, RequestedPorts ports, @Nullable ThreadLimit limit)
      throws IOException, InterruptedException {
    TrainyardHome home = console.home();
    SupervisorOptions wanted =
        SupervisorOptions.of(home, topology, ports)
            .withThreads(limit)
            .withExtraWorkers(workers == null);
    LocalClusterStatus ready = new LocalClusterStartup(console).awaitReady(wanted);
    UpCommand.rejectOtherThreads(threads, ready);
    new LocalClusterStatusPrinter(console).print(ready, false);
    return ExitCode.OK;
  }

  private String typedToken() throws IOException {
    String typed = String.join("", token);
    if (!typed.equals("-")) {
      return typed;
    }
    String line = console.input().readLine();
    return line == null ? "" : line;
  }

  private String name() {
    return name == null ? ComputerName.ofThisComputer(console.environment()) : name;
  }
}
