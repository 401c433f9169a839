package io.trainyard.cli.search;

import static io.trainyard.cli.command.ClusterCommand.JSON_HELP;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.CommandGroup;
import io.trainyard.cli.command.ListOptions;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.run.LearningRateWarning;
import io.trainyard.cli.run.RunLookup;
import io.trainyard.cli.script.QueueOptions;
import io.trainyard.cli.script.QueuedScript;
import io.trainyard.cli.terminal.InterruptionNotice;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.ScoreText;
import io.trainyard.cli.text.Table;
import io.trainyard.cli.train.DatasetPreparation;
import io.trainyard.cli.train.PreparationView;
import io.trainyard.client.DatasetNames;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.text.ModelNames;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.search.SearchGoal;
import io.trainyard.contract.search.SearchList;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code trainyard search}: searches for good hyperparameters, and groups the commands for
 * searches.
 */
@Command(name = "search", mixinStandardHelpOptions = true, addMethodSubcommands = false)
public final class SearchCommand implements Callable<Integer> {
  private final CommandContext context;

  @Mixin private final SearchOptions options = new SearchOptions();

  @Mixin private final QueueOptions queue = new QueueOptions();

  @SuppressWarnings("NullAway.Init") // picocli sets it before call()
  @Spec
  private CommandSpec spec;

  @Option(names = "--detach")
  private boolean detach;

  @Option(names = "--json")
  private boolean json;

  private SearchCommand(CommandContext context) {
    this.context = context;
  }

  public static CommandLine with(CommandContext context) {
    SearchCommand command = new SearchCommand(context);
    CommandLine line =
        CommandGroup.inOrder(
            command, "list", new SearchShowCommand(context), "pause", "resume", "cancel", "remove");
    command.options.addHyperparameters(line.getCommandSpec());
    return line;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    SearchRequest wanted = options.isOfScript() ? sendScript() : checkTraining();
    TerminalOutput output = context.terminal();
    boolean showsBar = output.interactive() && !json;
    try (InterruptionNotice notice = new InterruptionNotice(output, showsBar, "search")) {
      TrainyardClient client = context.ensureUp(json);
      context.cluster().oneWorkerNotice(options.workers()).ifPresent(output::notice);
      SearchView search =
          options.isOfScript() ? client.searches().submit(wanted) : submit(client, wanted);
      List<String> hints = hints(search);
      notice.submitted("Search " + search.searchId() + " continues.", hints);
      SearchProgressView view =
          json
              ? new SearchProgressView.JsonLines(output)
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

  private SearchRequest checkTraining() {
    if (queue.isUsed()) {
      throw new UsageException("--gpus, --data and --env need the command of a script after --.");
    }
    SearchRequest wanted = options.checkedRequest();
    LearningRateWarning.print(
        SearchOptions.checked(wanted).highestLearningRate(), context.terminal());
    return wanted;
  }

  private SearchRequest sendScript() throws IOException {
    List<String> command = options.command(spec.commandLine().getParseResult().originalArgs());
    queue.check();
    var _ =
        UsageException.ifRefused(() ->
            options.scriptRequest(new ScriptSpec(command, null, null, null, null)).checkedScript());
    QueuedScript output = QueuedScript.of(context, json, detach);
    return options.scriptRequest(queue.send(Path.of("").toRealPath(), command, Map.of(), output));
  }

  private SearchView submit(TrainyardClient client, SearchRequest wanted)
      throws InterruptedException {
    PreparationView view = new PreparationView(context.terminal(), json);
    String dataset = new DatasetPreparation(client.datasets(), view).prepare(wanted.dataset());
    return client.searches().submit(options.request(dataset));
  }

  private static List<String> hints(SearchView search) {
    return List.of(
        "To see its trials: trainyard search show " + search.searchId(),
        "To cancel it: trainyard search cancel " + search.searchId());
  }

  @Command(name = "list", mixinStandardHelpOptions = true)
  void list(@Mixin ListOptions listing) {
    SearchList searches =
        new SearchList(
            listing.wanted(
                context, context.client().searches().list().searches(), SearchView::submittedBy));
    DatasetNames datasets =
        context.datasetNames(listing.json, searches.searches().stream().map(SearchView::dataset));
    String empty = listing.none("searches", "See `trainyard search --help`.");
    context.terminal().printList(listing.json, searches, table(searches, datasets), empty);
  }

  private Table table(SearchList searches, DatasetNames datasets) {
    Table table =
        new Table(
            "SEARCH", "~NAME", "MODEL", "~DATASET", "STATE", ">TRIALS", ">BEST VALIDATION", "AGE");
    for (SearchView search : searches.searches()) {
      String name = search.name();
      table.row(
          "%.10s".formatted(search.searchId()),
          name == null ? "-" : name,
          ModelNames.PLAIN.of(search),
          datasets.of(search.dataset(), null),
          search.state().name(),
          search.endedTrials() + "/" + search.runs(),
          search.goal() == null
              ? ScoreText.value(search.bestScore())
              : SearchGoal.text(search.bestValue()),
          context.times().age(search.submittedAt()));
    }
    return table.withPeople(searches.searches(), SearchView::submittedBy);
  }

  @Command(name = "pause", mixinStandardHelpOptions = true)
  void pause(
      @Parameters(paramLabel = "SEARCH", descriptionKey = "reference.search") String search,
      @Option(names = "--json", description = JSON_HELP) boolean asJson) {
    printState(context.client().searches().pause(idOf(search)), asJson);
  }

  @Command(name = "resume", mixinStandardHelpOptions = true)
  void resume(
      @Parameters(paramLabel = "SEARCH", descriptionKey = "reference.search") String search,
      @Option(names = "--json", description = JSON_HELP) boolean asJson) {
    printState(context.client().searches().resume(idOf(search)), asJson);
  }

  @Command(name = "cancel", mixinStandardHelpOptions = true)
  void cancel(
      @Parameters(paramLabel = "SEARCH", descriptionKey = "reference.search") String search,
      @Option(names = "--json", description = JSON_HELP) boolean asJson) {
    printState(context.client().searches().cancel(idOf(search)), asJson);
  }

  private void printState(SearchView search, boolean asJson) {
    String state = context.terminal().style().state(search.state());
    String text =
        "Search %s is %s: %s".formatted(search.searchId(), state, Words.safe(search.reason()));
    context.terminal().printSentences(asJson, search, List.of(text));
  }

  @Command(name = "rm", mixinStandardHelpOptions = true)
  void remove(
      @Parameters(paramLabel = "SEARCH", descriptionKey = "reference.search") String search) {
    String id = idOf(search);
    context.client().searches().remove(id);
    context.terminal().printSentence(Words.safe("Search " + id + " was removed."));
  }

  private String idOf(String search) {
    return find(context.client(), search).searchId();
  }

  static SearchView find(TrainyardClient client, String reference) {
    return client.searches().find(reference.equals(RunLookup.LAST) ? newest(client) : reference);
  }

  private static String newest(TrainyardClient client) {
    List<SearchView> all = client.searches().list().searches();
    return client.people().own(all, SearchView::submittedBy).stream()
        .findFirst()
        .map(SearchView::searchId)
        .orElseThrow(() ->
            new TrainyardException(
                ErrorCode.SEARCH_NOT_FOUND,
                all.isEmpty()
                    ? "There are no searches yet. See `trainyard search --help`."
                    : "`last` is your own last search, and you have none. See `trainyard search list`."));
  }
}
