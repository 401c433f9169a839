package io.trainyard.cli.search;

import io.trainyard.cli.cluster.OneWorkerNotice;
import io.trainyard.cli.command.ActionCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.run.LearningRateWarning;
import io.trainyard.cli.terminal.InterruptionNotice;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.train.DatasetPreparation;
import io.trainyard.cli.train.PreparationView;
import io.trainyard.client.SearchesClient;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchView;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code trainyard search}: searches for good hyperparameters, and groups the commands for
 * searches.
 */
@Command(name = "search", mixinStandardHelpOptions = true)
public final class SearchCommand implements Callable<Integer> {
  private final CommandContext context;

  @Mixin private final SearchOptions options = new SearchOptions();

  @Option(names = "--detach")
  private boolean detach;

  @Option(names = "--json")
  private boolean json;

  private SearchCommand(CommandContext context) {
    this.context = context;
  }

  public static CommandLine with(CommandContext context) {
    SearchCommand command = new SearchCommand(context);
    CommandLine line = new CommandLine(command);
    command.options.addHyperparameters(line.getCommandSpec());
    return line.addSubcommand(new SearchListCommand(context))
        .addSubcommand(new SearchShowCommand(context))
        .addSubcommand("pause", new SearchControlCommand(context, SearchesClient::pause))
        .addSubcommand("resume", new SearchControlCommand(context, SearchesClient::resume))
        .addSubcommand("cancel", new SearchControlCommand(context, SearchesClient::cancel))
        .addSubcommand(
            "rm", ActionCommand.of(context, "SEARCH", "reference.search", command::remove));
  }

  private String remove(String search) {
    String id = SearchLookup.find(context.client(), search).searchId();
    context.client().searches().remove(id);
    return "Search " + id + " was removed.";
  }

  @Override
  public Integer call() throws InterruptedException {
    SearchRequest wanted = options.checkedRequest();
    TerminalOutput output = context.terminal();
    LearningRateWarning.print(SearchOptions.checked(wanted).highestLearningRate(), output);
    boolean showsBar = output.interactive() && !json;
    try (InterruptionNotice notice = InterruptionNotice.install(output, showsBar, "search")) {
      TrainyardClient client = context.ensureUp(json);
      OneWorkerNotice.of(options.workers(), context.cluster()).ifPresent(output::notice);
      SearchView search = submit(client, wanted);
      List<String> hints = hints(search);
      notice.submitted("Search " + search.searchId() + " continues.", hints);
      SearchProgressView view =
          json
              ? new SearchJsonLines(output)
              : new SearchProgressText(
                  output, dataset -> context.datasetNames(Stream.of(dataset)).of(dataset, null));
      view.submitted(search);
      if (detach) {
        if (!json) {
          hints.forEach(output::print);
        }
        return ExitCode.OK;
      }
      SearchView ended = new SearchFollower(client.searches()).awaitEnd(search, view::changed);
      view.ended(ended);
      return ended.bestRunId() == null ? ExitCode.SOFTWARE : ExitCode.OK;
    }
  }

  private SearchView submit(TrainyardClient client, SearchRequest wanted)
      throws InterruptedException {
    PreparationView view = PreparationView.of(context.terminal(), json);
    String dataset = new DatasetPreparation(client.datasets(), view).prepare(wanted.dataset());
    return client.searches().submit(options.request(dataset));
  }

  private static List<String> hints(SearchView search) {
    return List.of(
        "To see its trials: trainyard search show " + search.searchId(),
        "To cancel it: trainyard search cancel " + search.searchId());
  }
}
