package io.trainyard.cli.run;

import io.trainyard.cli.command.UsageException;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.team.Person;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the run that a user names by its id, {@code last}, its name or the first characters of its
 * id, in this order. A UsageException lists the runs if several match. Where people share the
 * cluster, {@code last} is the caller's own, and the master resolves the rest.
 */
public final class RunLookup {
  public static final String LAST = "last";

  private static final int SEARCH_LIMIT = 500;
  private static final int MAX_LISTED = 5;

  private RunLookup() {}

  public static RunView find(TrainyardClient client, String reference) {
    RunQuery all = RunQuery.all(SEARCH_LIMIT);
    // A search submits trials at any time, but `last` is the newest run that a user has submitted.
    if (reference.equals(LAST)) {
      List<RunView> own = listOwn(client, all.withTrials(RunQuery.NO_TRIALS)).runs();
      if (own.isEmpty() && client.runs().list(RunQuery.all(1)).total() > 0) {
        throw missing("`last` is your own last run, and you have none. See `trainyard runs`.");
      }
      return pick(reference, own);
    }
    List<RunView> runs = client.runs().list(all.with(reference)).runs();
    return runs.stream().anyMatch(run -> run.submittedBy() != null)
        ? client.runs().find(reference)
        : pick(reference, runs);
  }

  static RunList listOwn(TrainyardClient client, RunQuery query) {
    return client.runs().list(query.by(Person.ME));
  }

  /** The ids of the runs that these references name, without duplicates. */
  public static List<String> ids(TrainyardClient client, List<String> references) {
    return references.stream()
        .map(reference -> find(client, reference).runId())
        .distinct()
        .toList();
  }

  /** The names of the runs that are on workers, by id. A run without a name has its id. */
  public static Map<String, String> namesOnWorkers(TrainyardClient client) {
    return Stream.of(RunState.STARTING, RunState.RUNNING, RunState.PAUSING)
        .flatMap(state -> client.runs().list(RunQuery.all(SEARCH_LIMIT).in(state)).runs().stream())
        .collect(
            Collectors.toMap(
                RunView::runId,
                run -> Objects.requireNonNullElse(run.name(), run.runId()),
                (first, again) -> again));
  }

  /** The run that the reference names; the runs must be sorted from new to old. */
  static RunView pick(String reference, List<RunView> runs) {
    List<RunView> byId = runs.stream().filter(run -> run.runId().equals(reference)).toList();
    if (!byId.isEmpty()) {
      return byId.get(0);
    }
    if (reference.equals(LAST)) {
      return runs.stream()
          .findFirst()
          .orElseThrow(
              () -> missing("There are no runs yet. Start one with `trainyard train cnn`."));
    }
    List<RunView> byName = runs.stream().filter(run -> reference.equals(run.name())).toList();
    List<RunView> fitting =
        byName.isEmpty()
            ? runs.stream().filter(run -> run.runId().startsWith(reference)).toList()
            : byName;
    return only(reference, fitting);
  }

  private static RunView only(String reference, List<RunView> fitting) {
    if (fitting.isEmpty()) {
      throw missing(
          "There is no run \"" + Words.printable(reference) + "\". See `trainyard runs`.");
    }
    if (fitting.size() > 1) {
      String some =
          fitting.stream()
              .limit(MAX_LISTED)
              .map(RunLookup::described)
              .collect(Collectors.joining(", "));
      String more = fitting.size() > MAX_LISTED ? ", ..." : "";
      throw new UsageException(
          "\"" + Words.printable(reference) + "\" matches several runs: " + some + more + ".");
    }
    return fitting.get(0);
  }

  private static String described(RunView run) {
    String name = run.name();
    return run.runId() + (name == null ? "" : " (" + Words.printable(name) + ")");
  }

  private static TrainyardException missing(String sentence) {
    return new TrainyardException(ErrorCode.RUN_NOT_FOUND, sentence);
  }
}
