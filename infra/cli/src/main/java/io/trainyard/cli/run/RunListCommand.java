package io.trainyard.cli.run;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.EnumNames;
import io.trainyard.cli.command.ListOptions;
import io.trainyard.cli.command.ModelTypeNames;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.ScoreText;
import io.trainyard.client.DatasetNames;
import io.trainyard.client.TrainyardClient;
import io.trainyard.client.compare.SharedItems;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunQuery.Archived;
import io.trainyard.contract.run.RunQuery.Sort;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.TrainingWork;
import io.trainyard.contract.search.SearchView;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "runs", mixinStandardHelpOptions = true)
public final class RunListCommand implements Callable<Integer> {
  private static final int WIDE_TERMINAL = 110;

  private final CommandContext context;

  @Mixin private final ListOptions options = new ListOptions();

  @Option(names = "--state", paramLabel = "STATE", completionCandidates = StateNames.class)
  private @Nullable RunState state;

  @Option(names = "--model", paramLabel = "TYPE", completionCandidates = ModelTypeNames.class)
  private @Nullable ModelType model;

  @Option(names = "--tag", paramLabel = "TAG")
  private @Nullable String tag;

  @Option(names = "--search", paramLabel = "TEXT")
  private @Nullable String text;

  @Option(names = "--all")
  private boolean all;

  @Option(names = "--trials")
  private boolean trials;

  @Option(
      names = "--sort",
      paramLabel = "ORDER",
      defaultValue = "newest",
      completionCandidates = SortNames.class)
  private Sort sort = Sort.NEWEST;

  @Option(names = "--limit", paramLabel = "N", defaultValue = "20")
  private int limit;

  private static final class StateNames extends EnumNames {
    StateNames() {
      super(RunState.class);
    }
  }

  private static final class SortNames extends EnumNames {
    SortNames() {
      super(Sort.class);
    }
  }

  public RunListCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    ListOptions.checkLimit(limit);
    TrainyardClient client = context.client();
    RunList runs = options.mine ? RunLookup.listOwn(client, query()) : client.runs().list(query());
    List<SearchView> folded =
        trials || options.json
            ? List.of()
            : options.wanted(context, client.searches().list().searches(), SearchView::submittedBy);
    boolean byTime = sort == Sort.NEWEST || sort == Sort.OLDEST;
    List<SearchView> listed = byTime && !isFiltered() ? folded : List.of();
    DatasetNames datasets =
        context.datasetNames(
            options.json,
            Stream.concat(
                runs.runs().stream()
                    .flatMap(run -> run.asTraining().stream())
                    .map(TrainingWork::dataset),
                listed.stream().map(SearchView::dataset)));
    RunTable table = RunTable.of(runs.runs(), datasets).with(listed, sort, limit);
    TerminalOutput output = context.terminal();
    boolean narrow = output.interactive() && output.width().getAsInt() < WIDE_TERMINAL;
    String empty = isFiltered() ? "No runs match the filter." : options.none("runs", "");
    output.printList(options.json, runs, table.table(context.times(), narrow), empty);
    if (!options.json) {
      ScoreText.caveat(SharedItems.of(runs.runs())).ifPresent(output::printSentence);
      hints(table.size(), runs.total() + listed.size(), !folded.isEmpty()).forEach(output::print);
    }
    return ExitCode.OK;
  }

  private static List<String> hints(int shown, long total, boolean hidesTrials) {
    List<String> hints = new ArrayList<>();
    if (shown > 0 && total > shown) {
      hints.add(
          "These are %d of %s runs; --limit shows more."
              .formatted(shown, QuantityFormat.count(total)));
    }
    if (hidesTrials) {
      hints.add("The trials of searches are not listed; --trials shows them.");
    }
    return hints;
  }

  private RunQuery query() {
    Archived archived = all ? Archived.ALL : Archived.FALSE;
    return new RunQuery(state, model, tag, text, archived, sort, limit, 0, null, null)
        .withTrials(trials ? null : RunQuery.NO_TRIALS);
  }

  private boolean isFiltered() {
    return state != null || model != null || tag != null || text != null;
  }
}
