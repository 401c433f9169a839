package io.trainyard.node.run;

import io.trainyard.contract.journal.JournalEvent.TrialReported;
import io.trainyard.contract.score.Score;
import java.util.Optional;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * A trial of a search. It stays here after its run was removed. Immutable.
 *
 * @param epochs number of epochs that it was submitted with
 * @param reports the first report of each epoch, in order
 */
public record SearchTrial(String runId, int epochs, PVector<Report> reports) {
  /** With more epochs, a trial reports only some of them, to keep the journal short. */
  private static final int MAX_REPORTS = 100;

  /**
   * The validation after an epoch.
   *
   * @param offset journal offset of the report, which orders the reports of all trials
   */
  public record Report(int epoch, Score score, double loss, long offset) {}

  public static SearchTrial submitted(Run run) {
    return new SearchTrial(
        run.id(), run.training().hyperparameters().epochs(), TreePVector.empty());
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

  SearchTrial with(TrialReported event, long offset) {
    Report report =
        new Report(event.epoch(), event.validationScore(), event.validationLoss(), offset);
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
