package io.trainyard.node.run;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the reasons that released versions stored in journals and exports only as sentences. These
 * sentences are frozen: do not change them with the wording, and add none. New reasons carry codes.
 */
final class LegacyReasonParser {
  private static final Pattern WORSE =
      Pattern.compile(
          "was stopped by its search: (\\d{1,3}\\.\\d) % after epoch (\\d{1,9}) is not among the best"
              + " third");
  private static final Pattern DIVERGED =
      Pattern.compile("The loss became (\\S{1,30}) at iteration (\\d{1,18}); .*");
  private static final Pattern NO_PROGRESS =
      Pattern.compile(
          "failed in (\\d{1,9}) attempts without progress, last because: (.*)", Pattern.DOTALL);

  private LegacyReasonParser() {}

  static CodedReason cancelled(String sentence) {
    Matcher worse = WORSE.matcher(sentence);
    if (worse.matches()) {
      return CodedReason.of(
          ReasonCode.WORSE_TRIAL, Double.valueOf(worse.group(1)), Integer.valueOf(worse.group(2)));
    }
    return switch (sentence) {
      case "was cancelled" -> CodedReason.of(ReasonCode.CANCELLED);
      case "was cancelled with its search" -> CodedReason.of(ReasonCode.CANCELLED_WITH_SEARCH);
      case "was cancelled because the time of its search is used up" ->
          CodedReason.of(ReasonCode.SEARCH_TIME_USED_UP);
      default -> CodedReason.of(ReasonCode.STOPPED_BY_SEARCH, sentence);
    };
  }

  static @Nullable CodedReason diverged(String sentence) {
    Matcher found = DIVERGED.matcher(sentence);
    return found.matches()
        ? CodedReason.of(ReasonCode.DIVERGED, found.group(1), Long.valueOf(found.group(2)))
        : null;
  }

  /** The sentence quotes the reason of a lost attempt, which is also its code. */
  static @Nullable CodedReason noProgress(String sentence) {
    Matcher found = NO_PROGRESS.matcher(sentence);
    return found.matches()
        ? FailureReason.noProgress(Integer.parseInt(found.group(1)), found.group(2), found.group(2))
            .codedReason()
        : null;
  }
}
