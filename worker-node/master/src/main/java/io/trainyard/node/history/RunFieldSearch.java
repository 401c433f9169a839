package io.trainyard.node.history;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.runs.FieldCondition;
import io.trainyard.contract.internal.runs.FieldNames;
import io.trainyard.contract.internal.runs.FieldValue;
import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.internal.runs.RunField.Fact;
import io.trainyard.contract.internal.runs.RunField.Logged;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunView;
import io.trainyard.node.service.Series;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds projects and metrics to the views of runs, and filters and sorts runs by any field.
 * Blocking; safe for use by any thread.
 */
public record RunFieldSearch(Series series, DatasetNameCache datasets) {
  /** Adds what the journal does not have. */
  public RunView complete(RunView run) {
    return run.with(projectOf(run), series.ranges(run.runId()));
  }

  /** All versions of a dataset, such as {@code photos@2}, belong to one project. */
  private String projectOf(RunView run) {
    if (run.project() != null) {
      return run.project();
    }
    return run.script() == null
        ? datasets.nameOf(run.work().subject()).replaceFirst("@\\d+$", "")
        : run.work().subject();
  }

  /**
   * Returns the runs that meet the conditions, in the wanted order. Equal runs keep their order.
   *
   * @throws TrainyardException INVALID_REQUEST if none of the runs has one of the fields
   */
  public List<RunView> search(Stream<RunView> listed, RunQuery.Fields wanted) {
    List<RunView> runs =
        listed
            .filter(run -> wanted.project() == null || projectOf(run).equals(wanted.project()))
            .toList();
    if (runs.isEmpty() || (wanted.sort() == null && wanted.where().isEmpty())) {
      return runs;
    } else if (needsMetrics(new FieldNames(runs), wanted)) {
      series.awaitRanges(runs.stream().map(RunView::runId).toList());
    }
    List<RunView> complete = runs.stream().map(this::complete).toList();
    FieldNames names = new FieldNames(complete);
    Stream<RunView> found = complete.stream();
    for (String text : wanted.where()) {
      FieldCondition condition = names.condition(text).orElseThrow(() -> unclear(text, names));
      found = found.filter(run -> condition.accepts(run, valueOf(condition.field(), run)));
    }
    String sort = wanted.sort();
    if (sort != null) {
      RunField field = names.find(sort).orElseThrow(() -> unknown(sort, names));
      found = found.sorted(order(field, field.highestFirst() != wanted.reverse()));
    }
    return found.toList();
  }

  /** A word that is not known yet may be a metric that is still to be loaded. */
  private static boolean needsMetrics(FieldNames known, RunQuery.Fields wanted) {
    return Stream.concat(
            Stream.ofNullable(wanted.sort()).map(known::find),
            wanted.where().stream().map(text -> known.condition(text).map(FieldCondition::field)))
        .anyMatch(field -> field.map(Logged.class::isInstance).orElse(true));
  }

  private @Nullable Object valueOf(RunField field, RunView run) {
    Object value = field.valueOf(run);
    return isDataset(field) && value != null && run.script() == null
        ? datasets.nameOf(value.toString())
        : value;
  }

  private static boolean isDataset(RunField field) {
    return field.id().equals(Fact.DATASET.id());
  }

  private Comparator<RunView> order(RunField field, boolean descending) {
    return isDataset(field)
        ? Comparator.comparing(
            run -> FieldValue.of(valueOf(field, run)), FieldValue.order(descending))
        : field.order(descending);
  }

  private static TrainyardException unknown(String word, FieldNames names) {
    return refused("sort", "None of these runs has a setting or metric \"%s\".", word, names);
  }

  private static TrainyardException unclear(String condition, FieldNames names) {
    return refused(
        "where",
        "\"%s\" is no condition on a setting or metric of these runs, such as loss<0.5, lr=0.01..0.1 or name~best.",
        condition,
        names);
  }

  private static TrainyardException refused(
      String parameter, String sentence, String given, FieldNames names) {
    String nearest = " The nearest names are " + String.join(", ", names.nearest(given)) + ".";
    return TrainyardException.ofField(
        ErrorCode.INVALID_REQUEST, parameter, sentence.formatted(Words.printable(given)) + nearest);
  }
}
