package io.trainyard.cli.run;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.JsonLinesCommand;
import io.trainyard.client.RunsClient;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.RunView;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that sends the same request for several runs. One failure does not stop the others. */
public abstract class MultiRunCommand implements Callable<Integer> {
  protected final CommandContext context;

  @Parameters(paramLabel = "RUN", arity = "1..*", descriptionKey = "reference.runs")
  private List<String> runs = List.of();

  protected MultiRunCommand(CommandContext context) {
    this.context = context;
  }

  /** Sends the request and prints the result. */
  protected abstract void send(RunsClient runs, String runId);

  /** The runs as the user has named them. */
  protected List<String> references() {
    return runs;
  }

  protected void printState(RunView run, boolean json) {
    String state = RunText.state(run.state(), run.reason(), context.terminal().style());
    context.terminal().printSentences(json, run, List.of("Run " + run.runId() + " is " + state));
  }

  /** If there is only one run, its failure is thrown. */
  @Override
  public Integer call() {
    TrainyardClient client = context.client();
    List<String> ids = RunLookup.ids(client, references());
    int exitCode = ExitCode.OK;
    for (String id : ids) {
      try {
        send(client.runs(), id);
      } catch (TrainyardException e) {
        if (ids.size() == 1) {
          throw e;
        }
        context.terminal().notice("Run " + id + ": " + Words.safe(e.problem().detail()));
        exitCode = ExitCode.SOFTWARE;
      }
    }
    return exitCode;
  }

  /** {@code trainyard pause} and {@code cancel}. */
  @Command(mixinStandardHelpOptions = true)
  public static final class Control extends MultiRunCommand {
    private final BiFunction<RunsClient, String, RunView> request;

    @Option(names = "--json", description = JsonLinesCommand.JSON_HELP)
    private boolean json;

    public Control(CommandContext context, BiFunction<RunsClient, String, RunView> request) {
      super(context);
      this.request = request;
    }

    @Override
    protected void send(RunsClient runs, String runId) {
      printState(request.apply(runs, runId), json);
    }
  }

  /** {@code trainyard archive}: hides runs from the default list, or shows them again. */
  @Command(name = "archive", mixinStandardHelpOptions = true)
  public static final class Archive extends MultiRunCommand {
    @Option(names = "--undo")
    private boolean undo;

    @Option(names = "--json", description = JsonLinesCommand.JSON_HELP)
    private boolean json;

    public Archive(CommandContext context) {
      super(context);
    }

    @Override
    protected void send(RunsClient runs, String runId) {
      RunView run = runs.annotate(runId, AnnotateRequest.archived(!undo));
      String state = run.archived() ? " is archived." : " is in the list again.";
      context.terminal().printSentences(json, run, List.of("Run " + run.runId() + state));
    }
  }

  @Command(name = "rm", mixinStandardHelpOptions = true)
  public static final class Remove extends MultiRunCommand {
    public Remove(CommandContext context) {
      super(context);
    }

    @Override
    protected void send(RunsClient runs, String runId) {
      runs.remove(runId);
      context.terminal().print("Run " + runId + " was removed.");
    }
  }
}
