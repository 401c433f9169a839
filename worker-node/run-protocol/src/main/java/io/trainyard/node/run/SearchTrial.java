package io.trainyard.node.run;

import io.trainyard.contract.score.Score;
import java.util.Optional;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * A trial of a search. It stays here after its run was removed. Immutable.
 *
 * @param epochs number of epochs that it was submitted with; 1 for a script
 * @param reports the first report of each epoch, in order
 */
public record SearchTrial(String runId, int epochs, PVector<Report> reports) {
  /** With more epochs, a trial reports only some of them, to keep the journal short. */
  private static final int MAX_REPORTS = 100;

  /**
   * The validation after an epoch. For a script, the epoch counts the values of the goal, and the
   * score only holds the value: the goal says which of two is better.
   *
   * @param offset journal offset of the report, which orders the reports of all trials
   */
  public record Report(int epoch, Score score, double loss, long offset) {}

  public static SearchTrial submitted(Run run) {
    int epochs = run.isScript() ? 1 : run.training().hyperparameters().epochs();
    return new SearchTrial(run.id(), epochs, TreePVector.empty());
  }

  /** Returns whether its worker should report the epoch. */
  public boolean needsReport(int epoch) {
    int interval = (epochs + MAX_REPORTS - 1) / MAX_REPORTS;
    return advances(epoch) && epoch % interval == 0;
  }

  /** A new attempt repeats the reports after its checkpoint; these do not count. */
  boolean advances(int epoch) {
    return epoch > lastEpoch();
  }

  SearchTrial with(Report report) {
    return new SearchTrial(runId, epochs, reports.plus(report));
  }

  public Optional<Report> lastReport() {
    return reports.isEmpty() ? Optional.empty() : Optional.of(reports.getLast());
  }

  /** Returns the last reported epoch; 0 before the first report. */
  public int lastEpoch() {
    return lastReport().map(Report::epoch).orElse(0);
  }

  public Optional<Report> reportFrom(int epoch) {
    return reports.stream().filter(report -> report.epoch() >= epoch).findFirst();
  }
}
