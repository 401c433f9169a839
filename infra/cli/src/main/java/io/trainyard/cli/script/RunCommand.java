package io.trainyard.cli.script;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.localcluster.script.Git;
import io.trainyard.localcluster.sharing.ComputerName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard run}: runs a user's script unchanged, and keeps what it reports as a run. */
@Command(name = "run", mixinStandardHelpOptions = true)
public final class RunCommand extends ClusterCommand {
  @Option(names = "--name", paramLabel = "NAME", description = "A name for the run.")
  private @Nullable String name;

  @Option(
      names = {"--tag", "--tags"},
      paramLabel = "TAG",
      split = ",",
      descriptionKey = "train-options.tags")
  private @Nullable List<String> tags;

  @Option(
      names = "--project",
      paramLabel = "NAME",
      description = "The run's project. Default: the name of this folder.")
  private @Nullable String project;

  @Option(names = "--resume", paramLabel = "RUN")
  private @Nullable String resume;

  @Option(names = "--no-auto")
  private boolean noAuto;

  @Parameters(arity = "0..*", paramLabel = "COMMAND", descriptionKey = "command")
  private List<String> command = new ArrayList<>();

  @Option(names = "--queue")
  private boolean queued;

  @Option(names = "--detach", descriptionKey = "follow-options.detach")
  private boolean detach;

  @Mixin private final QueueOptions queue = new QueueOptions();

  @Option(names = "--workers", paramLabel = "N")
  private @Nullable Integer workers;

  @Option(names = "--restarts", paramLabel = "N")
  private int restarts;

  @Option(names = "--save-traffic")
  private boolean saveTraffic;

  private RunCommand(CommandContext context) {
    super(context);
  }

  /** All words from the program on belong to the script, also without {@code --}. */
  public static CommandLine with(CommandContext context) {
    return new CommandLine(new RunCommand(context)).setStopAtPositional(true);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (command.isEmpty()) {
      throw new UsageException(
          "Give the command to run, as in `trainyard run -- python train.py`. To list the runs, use `trainyard runs`.");
    }
    if (!queued && (detach || queue.isUsed() || workers != null)) {
      throw new UsageException("--workers, --gpus, --data, --env and --detach need --queue.");
    }
    if (resume != null && (queued || name != null || tags != null)) {
      throw new UsageException(
          "With --resume, a run keeps its name and tags, and runs here. For a queued script, use `trainyard resume RUN`.");
    }
    queue.check();
    RankOptions ranks = ranks();
    ScriptRequest local = request();
    Map<String, String> variables = noAuto ? ScriptJob.NO_HOOKS : Map.of();
    if (!queued) {
      return new LocalScript(context, json, new ScriptMessages(context.terminal(), ""))
          .run(local, resume, variables);
    }
    QueuedScript output = QueuedScript.of(context, json, detach);
    return output.run(() -> {
      ScriptSpec sent = queue.send(Path.of("").toRealPath(), command, variables, output);
      ScriptJob job = Objects.requireNonNull(sent.job()).with(ranks);
      var request = new ScriptRequest(local.script().withJob(job), name, tags);
      return context.client().scripts().begin(request, UUID.randomUUID().toString());
    });
  }

  private @Nullable RankOptions ranks() {
    Integer count = workers;
    if (count == null && (restarts != 0 || saveTraffic)) {
      throw new UsageException("--restarts and --save-traffic need --workers.");
    }
    return count == null
        ? null
        : UsageException.ifRefused(() -> {
          RankOptions.checkCommand(command);
          return RankOptions.of(count, queue.gpus(), restarts, saveTraffic);
        });
  }

  private ScriptRequest request() {
    String computer = ComputerName.ofThisComputer(context.terminal().console().environment());
    Path folder = Path.of("").toAbsolutePath();
    String commit = Git.commit(folder).orElse(null);
    String chosen = project == null ? ScriptSpec.projectOf(folder) : project;
    return UsageException.ifRefused(() ->
        new ScriptRequest(new ScriptSpec(command, computer, commit, null, chosen), name, tags));
  }
}
