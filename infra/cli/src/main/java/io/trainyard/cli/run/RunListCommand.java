package io.trainyard.cli.run;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.EnumNames;
import io.trainyard.cli.command.ListOptions;
import io.trainyard.cli.command.ModelTypeNames;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.ScoreText;
import io.trainyard.client.DatasetNames;
import io.trainyard.client.TrainyardClient;
import io.trainyard.client.compare.SharedItems;
import io.trainyard.contract.internal.runs.FieldCondition;
import io.trainyard.contract.internal.runs.FieldNames;
import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.internal.runs.RunField.Logged;
import io.trainyard.contract.internal.series.LoggedNames;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunQuery.Archived;
import io.trainyard.contract.run.RunQuery.Sort;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.ScriptWork;
import io.trainyard.contract.run.TrainingWork;
import io.trainyard.contract.search.SearchView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
  private static final int MAX_SETTINGS = 3;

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

  @Option(names = "--project", paramLabel = "NAME")
  private @Nullable String project;

  @Option(names = "--where", paramLabel = "CONDITION")
  private List<String> where = new ArrayList<>();

  @Option(names = "--sort", paramLabel = "ORDER", defaultValue = "newest")
  private String sort = "newest";

  @Option(names = "--reverse")
  private boolean reverse;

  @Option(names = "--limit", paramLabel = "N", defaultValue = "20")
  private int limit;

  private static final class StateNames extends EnumNames {
    StateNames() {
      super(RunState.class);
    }
  }

  public RunListCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    ListOptions.checkLimit(limit);
    TrainyardClient client = context.client();
    RunQuery query = UsageException.ifRefused(this::query);
    RunList runs = options.mine ? RunLookup.listOwn(client, query) : client.runs().list(query);
    List<SearchView> folded =
        trials || options.json
            ? List.of()
            : options.wanted(context, client.searches().list().searches(), SearchView::submittedBy);
    boolean byTime =
        query.fields().sort() == null
            && (query.sort() == Sort.NEWEST || query.sort() == Sort.OLDEST);
    List<SearchView> listed = byTime && !isFiltered() ? folded : List.of();
    DatasetNames datasets =
        context.datasetNames(
            options.json,
            Stream.concat(
                runs.runs().stream()
                    .flatMap(run -> run.asTraining().stream())
                    .map(TrainingWork::dataset),
                listed.stream().map(SearchView::dataset)));
    RunTable table =
        RunTable.of(runs.runs(), datasets, columns(runs.runs(), query))
            .with(listed, (query.sort() == Sort.NEWEST) != reverse, limit);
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

  /** The settings and metrics that the user asks about, and some in which the scripts differ. */
  private static List<RunField> columns(List<RunView> runs, RunQuery query) {
    FieldNames names = new FieldNames(runs);
    String sorted =
        query.sort() == Sort.ACCURACY
            ? LoggedNames.validationAccuracy(
                Logged.names(runs.stream().filter(run -> run.script() != null).toList()))
            : query.fields().sort();
    List<RunField> asked =
        Stream.concat(
                Stream.ofNullable(sorted).map(names::find),
                query.fields().where().stream()
                    .map(text -> names.condition(text).map(FieldCondition::field)))
            .flatMap(Optional::stream)
            .filter(field -> !RunTable.USUAL.contains(field))
            .toList();
    Stream<RunField> differing =
        RunField.differing(runs).stream()
            .filter(field -> !asked.isEmpty() || field.id().startsWith(ScriptWork.CONFIG))
            .filter(field -> asked.stream().noneMatch(shown -> covers(shown, field)))
            .limit(MAX_SETTINGS);
    return Stream.concat(asked.stream(), differing).distinct().toList();
  }

  private static boolean covers(RunField shown, RunField other) {
    return shown instanceof RunField.ByKind
        && List.of(shown.id(), ScriptWork.CONFIG + shown.id()).contains(other.id());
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
    return new RunQuery(
            state,
            model,
            tag,
            text,
            archived,
            Sort.NEWEST,
            limit,
            0,
            null,
            null,
            RunQuery.Fields.NONE)
        .withFields(new RunQuery.Fields(sort, reverse, project, where))
        .withTrials(trials ? null : RunQuery.NO_TRIALS);
  }

  private boolean isFiltered() {
    return state != null
        || model != null
        || tag != null
        || text != null
        || project != null
        || !where.isEmpty();
  }
}
