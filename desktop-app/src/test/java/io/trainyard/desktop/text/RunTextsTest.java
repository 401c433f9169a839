package io.trainyard.desktop.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.text.ModelNames;
import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.EncodingProgress;
import io.trainyard.contract.run.RunNames;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import io.trainyard.desktop.shared.runs.RemainingTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunTextsTest {
  private static final RunView RUN = SampleRuns.run("a", RunState.RUNNING);

  private final RunTexts german = new RunTexts(new Translations(Language.GERMAN));

  @ParameterizedTest
  @CsvSource({
    "dinov2-small, dinov2-small, pretrained, about 89.4 MB with the encoder",
    "whisper-tiny, whisper-tiny, pretrained, about 34.2 MB with the encoder",
    "chronos-2, chronos-2, pretrained, 1.2 MB",
    "none, MLP, mlp, 1.2 MB"
  })
  void aModelHasTheNameAndTheSizeOfItsEncoder(
      String encoder, String model, String kind, String size) {
    RunView run =
        SampleRuns.run(
            "a",
            RunState.SUCCEEDED,
            json -> {
              json.put("model", "MLP").put("dataset", "own").remove("name");
              json.withObject("/hyperparameters").put("encoder", encoder);
              json.withObject("/result").put("modelBytes", 1_200_000);
            });
    ModelNames names = new Translations(Language.ENGLISH).modelNames();

    assertThat(names.of(run)).isEqualTo(model);
    assertThat(names.size(run)).isEqualTo(size);
    assertThat(RunTexts.name(run)).isEqualTo("own-" + kind + "-a");
    assertThat(RunNames.isGenerated("own-" + kind + "-3", run.training().model())).isTrue();
  }

  @Test
  void translatesTheOutcomeOfAnAttempt() {
    assertThat(german.outcome(RUN, attempt("HANDED_OVER"))).isEqualTo("übergeben");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "OPEN",
        "OWNED",
        "SUCCEEDED",
        "FAILED",
        "CANCELLED",
        "PAUSED",
        "LOST",
        "DECLINED",
        "EXPIRED",
        "HANDED_OVER"
      })
  void everyOutcomeHasAText(String outcome) {
    assertThat(german.outcome(RUN, attempt(outcome))).doesNotStartWith("run.");
  }

  @ParameterizedTest
  @EnumSource(RunState.class)
  void everyStateHasAText(RunState state) {
    assertThat(german.state(SampleRuns.run("a", state))).doesNotStartWith("state.");
  }

  @Test
  void saysThatASearchHasStoppedATrialEarly() {
    RunView stopped = cancelled(CodedReason.of(ReasonCode.WORSE_TRIAL, 61.2, 3));

    assertThat(german.state(stopped)).isEqualTo("Früh beendet");
    assertThat(german.outcome(stopped, attempt("CANCELLED"))).isEqualTo("früh beendet");
    assertThat(german.outcome(stopped, attempt("LOST"))).isEqualTo("verloren");
  }

  @ParameterizedTest
  @EnumSource(names = {"CANCELLED", "CANCELLED_WITH_SEARCH", "SEARCH_TIME_USED_UP"})
  void aTrialThatWasCancelledIsNotCalledStoppedEarly(ReasonCode reason) {
    assertThat(german.state(cancelled(CodedReason.of(reason)))).isEqualTo("Abgebrochen");
  }

  private static RunView cancelled(CodedReason reason) {
    return SampleRuns.run("t", RunState.CANCELLED, run -> run.putPOJO("codedReason", reason));
  }

  private static AttemptView attempt(String outcome) {
    return new AttemptView(
        1, "w1", outcome, null, Instant.EPOCH, null, null, null, null, null, null, null);
  }

  @Test
  void showsTheEncodingInPlaceOfTheIterations() {
    RunProgress loading =
        RunProgress.ofOneWorker("a", 1, RunProgress.Phase.LOADING, 0, 5, 0, 0, null, null)
            .withEncoding(new EncodingProgress(30, 120, 9L));
    RunView run = SampleRuns.run("a", RunState.RUNNING, json -> json.putPOJO("progress", loading));

    assertThat(new RunTexts(new Translations(Language.ENGLISH)).state(run)).isEqualTo("Encoding");
    assertThat(RunTexts.progress(run)).isEqualTo(0.25);
    assertThat(RemainingTime.of(run, new RunTelemetry())).contains(Duration.ofSeconds(9));
  }

  @Test
  void showsTheDownloadOfWeightsAsProgress() {
    CodedReason reason = CodedReason.of(ReasonCode.WEIGHTS_DOWNLOADING, "dinov2-small", 44, 88);
    RunView run = SampleRuns.run("a", RunState.QUEUED, json -> json.putPOJO("codedReason", reason));

    assertThat(RunTexts.progress(run)).isEqualTo(0.5);
    assertThat(ReasonTexts.of(new Translations(Language.GERMAN), run)).endsWith("44 von 88 MB");
  }

  @Test
  void aDownloadThatPausesKeepsItsProgressAndSaysWhy() {
    CodedReason reason = CodedReason.of(ReasonCode.WEIGHTS_RETRYING, "dinov2-small", 44, 88, 1, 40);
    RunView run = SampleRuns.run("a", RunState.QUEUED, json -> json.putPOJO("codedReason", reason));

    assertThat(RunTexts.progress(run)).isEqualTo(0.5);
    assertThat(ReasonTexts.of(new Translations(Language.ENGLISH), run))
        .endsWith("(44 of 88 MB; the hub is busy; next try in 40 s)");
  }

  @Test
  void namesTheTreesOfAModel() {
    RunView run =
        SampleRuns.run(
            "a",
            RunState.RUNNING,
            json ->
                json.put("model", "MLP").withObjectProperty("hyperparameters").put("trees", true));

    assertThat(german.texts().modelNames().of(run)).isEqualTo("MLP + Bäume");
    assertThat(german.texts().modelNames().of(RUN)).isEqualTo(RUN.training().model().name());
  }
}
