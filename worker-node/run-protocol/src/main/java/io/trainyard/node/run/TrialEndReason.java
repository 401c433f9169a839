package io.trainyard.node.run;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.search.SearchGoal;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;

/** Why a search has ended one of its trials. The journal gets the sentence and the code. */
public sealed interface TrialEndReason {
  default String sentence() {
    return coded().sentence();
  }

  CodedReason coded();

  /** ASHA has stopped the trial because of its validation score after an epoch. */
  record Worse(Score score, int epoch) implements TrialEndReason {
    @Override
    public String sentence() {
      String value =
          score.metric().isShare()
              ? percent() + " %"
              : String.format(Locale.ROOT, "%s %.4f", score.metric().word(), score.value());
      return "was stopped by its search: "
          + value
          + " after epoch "
          + epoch
          + " is not among the best third";
    }

    /** Clients show the value of WORSE_TRIAL with a percent sign. */
    @Override
    public CodedReason coded() {
      return score.metric().isShare()
          ? CodedReason.of(ReasonCode.WORSE_TRIAL, percent(), epoch)
          : CodedReason.of(ReasonCode.STOPPED_BY_SEARCH, sentence());
    }

    private double percent() {
      return BigDecimal.valueOf(100 * score.value())
          .setScale(1, RoundingMode.HALF_UP)
          .doubleValue();
    }
  }

  /** ASHA has stopped a script because of the value that it has logged as number {@code count}. */
  record WorseScript(String metric, double value, int count) implements TrialEndReason {
    @Override
    public String sentence() {
      return "was stopped by its search: " + coded().sentence();
    }

    @Override
    public CodedReason coded() {
      return CodedReason.of(ReasonCode.WORSE_SCRIPT_TRIAL, metric, SearchGoal.text(value), count);
    }
  }

  enum Cancelled implements TrialEndReason {
    WITH_SEARCH(ReasonCode.CANCELLED_WITH_SEARCH),
    TIME_UP(ReasonCode.SEARCH_TIME_USED_UP);

    private final ReasonCode code;

    Cancelled(ReasonCode code) {
      this.code = code;
    }

    @Override
    public CodedReason coded() {
      return CodedReason.of(code);
    }
  }
}
