package io.trainyard.node.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.CancelRequested;
import io.trainyard.contract.journal.JournalEvent.Failed;
import io.trainyard.contract.journal.JournalEvent.HandedOver;
import io.trainyard.contract.journal.JournalEvent.Imported;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.RunError;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class StateExplanationTest {
  private static final CodedReason WORSE = CodedReason.of(ReasonCode.WORSE_TRIAL, 61.2, 3);

  private final RunScenario journal = new RunScenario();
  private final Owner owner = journal.worker("worker-1");

  @BeforeEach
  void startARun() {
    journal.running("a", owner);
  }

  @Test
  void cancelledTrialKeepsItsCodeWhateverTheSentenceSays() throws IOException {
    cancel(new CancelRequested("a", "is worded in another way", WORSE));

    assertThat(codeIn(journal)).isEqualTo(WORSE);
    assertThat(codeAfterImport(stored(export()))).isEqualTo(WORSE);
  }

  @Test
  void failedRunKeepsItsCodeWhateverTheSentenceSays() throws IOException {
    CodedReason code = CodedReason.of(ReasonCode.DIVERGED, "NaN", 7);
    RunError error = new RunError(EndReasons.DIVERGED, "It is worded in another way.", null, code);

    journal.then(stored(new Failed("a", 1, owner, error, 7)));

    assertThat(codeIn(journal)).isEqualTo(code);
    assertThat(codeAfterImport(stored(export()))).isEqualTo(code);
  }

  static List<Arguments> releasedCancellations() {
    return List.of(
        arguments(null, CodedReason.of(ReasonCode.CANCELLED)),
        arguments(
            "was stopped by its search: 61.2 % after epoch 3 is not among the best third", WORSE),
        arguments(
            "was cancelled with its search", CodedReason.of(ReasonCode.CANCELLED_WITH_SEARCH)),
        arguments(
            "was cancelled because the time of its search is used up",
            CodedReason.of(ReasonCode.SEARCH_TIME_USED_UP)),
        arguments("is unknown", CodedReason.of(ReasonCode.STOPPED_BY_SEARCH, "is unknown")));
  }

  @ParameterizedTest
  @MethodSource("releasedCancellations")
  void readsAReleasedCancellation(@Nullable String sentence, CodedReason code) throws IOException {
    cancel(new CancelRequested("a", sentence, null));

    assertThat(codeIn(journal)).isEqualTo(code);
    assertThat(codeAfterImport(storedWithoutCodes(export()))).isEqualTo(code);
  }

  static List<Arguments> releasedFailures() {
    String poison = "failed in 3 attempts without progress, last because: ";
    return List.of(
        arguments(
            "DIVERGED",
            "The loss became -Infinity at iteration 12; a lower learning rate may help.",
            CodedReason.of(ReasonCode.DIVERGED, "-Infinity", 12L)),
        arguments(
            "POISON",
            poison + "the worker sent no heartbeats",
            CodedReason.of(ReasonCode.WORKERS_LOST, 3)),
        arguments(
            "POISON",
            poison + "two\nlines",
            CodedReason.of(ReasonCode.NO_PROGRESS, 3, "two\nlines")),
        arguments("OUT_OF_MEMORY", "It is full.", CodedReason.of(ReasonCode.OUT_OF_MEMORY)));
  }

  @ParameterizedTest
  @MethodSource("releasedFailures")
  void readsAReleasedFailure(String error, String sentence, CodedReason code) throws IOException {
    journal.then(stored(new Failed("a", 1, owner, RunError.of(error, sentence), 12)));

    assertThat(codeIn(journal)).isEqualTo(code);
    assertThat(codeAfterImport(storedWithoutCodes(export()))).isEqualTo(code);
  }

  private void cancel(CancelRequested request) throws IOException {
    journal.then(stored(request)).then(new HandedOver("a", 1, owner, EndReasons.CANCEL, 5));
  }

  private Imported export() {
    return new Imported("a", null, journal.ended("a", null));
  }

  private static JournalEvent stored(JournalEvent event) throws IOException {
    return Json.read(Json.bytes(event), JournalEvent.class);
  }

  private static JournalEvent storedWithoutCodes(JournalEvent event) throws IOException {
    var json = Json.tree(Json.bytes(event));
    json.findParents("codedReason").forEach(parent -> ((ObjectNode) parent).remove("codedReason"));
    return Json.read(Json.bytes(json), JournalEvent.class);
  }

  private static @Nullable CodedReason codeAfterImport(JournalEvent imported) {
    return codeIn(new RunScenario().then(imported));
  }

  private static @Nullable CodedReason codeIn(RunScenario scenario) {
    return StateExplanation.of(scenario.run("a")).coded();
  }
}
