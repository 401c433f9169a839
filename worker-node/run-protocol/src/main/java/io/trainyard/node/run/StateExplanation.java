package io.trainyard.node.run;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.RunState;
import org.jspecify.annotations.Nullable;

/**
 * Why a run is in its state.
 *
 * @param sentence for users
 * @param coded the same for other languages; null if only the sentence explains it
 */
public record StateExplanation(String sentence, @Nullable CodedReason coded) {
  static final StateExplanation CANCELLED_BY_USER = of(ReasonCode.CANCELLED);

  /** Creates an explanation with the sentence that the catalogue has for the code. */
  public static StateExplanation of(ReasonCode code, Object... values) {
    CodedReason coded = CodedReason.of(code, values);
    return new StateExplanation(coded.sentence(), coded);
  }

  /** What the registry knows. It does not know why a queued run waits. */
  public static StateExplanation of(Run run) {
    return new StateExplanation(run.reason(), coded(run));
  }

  private static @Nullable CodedReason coded(Run run) {
    RunPhase phase = run.phase();
    if (phase instanceof RunPhase.Open open) {
      return CodedReason.of(ReasonCode.OFFERED, open.worker());
    } else if (phase instanceof RunPhase.Owned owned) {
      return ofOwned(owned);
    } else if (phase instanceof RunPhase.Paused paused) {
      StateExplanation why = paused.why();
      return why == null ? CodedReason.of(ReasonCode.PAUSED) : why.coded();
    } else if (phase instanceof RunPhase.Tracked) {
      return ScriptRules.running(run.spec().asScript().orElseThrow());
    } else if (phase.state() == RunState.SUCCEEDED) {
      return CodedReason.of(ReasonCode.SUCCEEDED);
    } else if (phase instanceof RunPhase.Cancelled cancelled) {
      return cancelled.why().coded();
    } else if (phase instanceof RunPhase.Failed failed) {
      return FailureReason.coded(failed.error());
    }
    return null;
  }

  /** Why a run is cancelled, from an event or an export. Released versions stored no code. */
  static StateExplanation ofCancelled(String sentence, @Nullable CodedReason coded) {
    return new StateExplanation(
        sentence, coded == null ? LegacyReasonParser.cancelled(sentence) : coded);
  }

  private static CodedReason ofOwned(RunPhase.Owned owned) {
    return switch (owned.intent()) {
      case RUN ->
          CodedReason.of(
              owned.started() ? ReasonCode.RUNNING : ReasonCode.CLAIMED, owned.owner().workerId());
      case PAUSE -> CodedReason.of(ReasonCode.PAUSING);
      case CANCEL -> CodedReason.of(ReasonCode.CANCELLING);
    };
  }
}
