package io.trainyard.desktop.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.Health.Dependency;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.ModelDefaultsView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.page.SampleRuns;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReasonTextsTest {
  private static final Translations ENGLISH = new Translations(Language.ENGLISH);
  private static final Translations GERMAN = new Translations(Language.GERMAN);

  @Test
  void wordsServiceProblemsInTheLanguageOfTheWindow() {
    CodedReason nodes = CodedReason.of(ReasonCode.CASSANDRA_NODES_DOWN, 1, 2);
    CodedReason names = CodedReason.of(ReasonCode.CASSANDRA_NODES_SILENT, "10.0.0.5");

    assertThat(ReasonTexts.of(GERMAN, cassandra(nodes, names)))
        .startsWith("1 von 2 Cassandra-Knoten antworten.")
        .endsWith("Ohne Antwort: 10.0.0.5.");
  }

  @Test
  void expectsEpochsOnlyUntilARunWithATimeHasEnded() {
    ModelChoice choice =
        new ModelChoice(
            "", List.of(SettingNote.TIMED.reason("30s", 37), SettingNote.MIRROR_KEPT.reason()));
    RunView running = SampleRuns.run("a", RunState.RUNNING, run -> run.putPOJO("choice", choice));
    RunView ended = SampleRuns.run("a", RunState.SUCCEEDED, run -> run.putPOJO("choice", choice));

    assertThat(ReasonTexts.notes(ENGLISH, running)).contains("about 37", "mirrors");
    assertThat(ReasonTexts.notes(ENGLISH, ended)).contains("mirrors").doesNotContain("37");
  }

  @Test
  void roundsTheLossOfADivergedRun() {
    RunView run = cancelled(CodedReason.of(ReasonCode.DIVERGED, "6.578814551411559", 130));

    assertThat(ReasonTexts.of(GERMAN, run)).contains("Verlust 6,579;");
  }

  @Test
  void promisesTheBestNetworkOfADivergedRunOnlyIfItWasKept() {
    RunView nothing = cancelled(CodedReason.of(ReasonCode.DIVERGED, "NaN", 130));
    RunView kept = cancelled(CodedReason.of(ReasonCode.DIVERGED, "NaN", 130, 100));

    assertThat(ReasonTexts.of(ENGLISH, nothing)).endsWith("high. Clone the run with a lower one.");
    assertThat(ReasonTexts.of(GERMAN, nothing)).endsWith("den Lauf mit einer kleineren.");
    assertThat(ReasonTexts.of(ENGLISH, kept)).contains("of iteration 100, is kept. Continue");
    assertThat(ReasonTexts.of(GERMAN, kept)).contains("Netz aus Iteration 100");
  }

  @Test
  void keepsTheSentenceOfANewerNode() {
    CodedReason unknown = new CodedReason("FROM_THE_FUTURE", List.of());

    assertThat(ReasonTexts.of(GERMAN, cassandra(unknown))).isEqualTo("It is tired.");
  }

  @Test
  void wordsWhyASearchHasStoppedATrial() {
    RunView worse = cancelled(CodedReason.of(ReasonCode.WORSE_TRIAL, 91.0, 12));

    assertThat(ReasonTexts.of(GERMAN, worse))
        .isEqualTo("91,0 % nach Epoche 12 gehört nicht zum besten Drittel");
    assertThat(ReasonTexts.of(ENGLISH, worse))
        .isEqualTo("91.0 % after epoch 12 is not among the best third");
  }

  @Test
  void wordsWhyAModelTypeCannotLearnADataset() {
    CodedReason small = CodedReason.of(ReasonCode.MODEL_PICTURES_TOO_SMALL, "32,64", 10);

    assertThat(
            ReasonTexts.of(
                GERMAN, new ModelDefaultsView(ModelType.CNN, null, "It does not.", small)))
        .contains("Mit den Filtern 32,64 brauchen Bilder mindestens 10 Zeilen und Spalten.");
    assertThat(
            ReasonTexts.of(
                GERMAN, new ModelDefaultsView(ModelType.CNN, null, "It does not.", null)))
        .contains("It does not.");
  }

  @Test
  void wordsTheProblemsOfKafka() {
    assertThat(
            ReasonTexts.of(
                GERMAN,
                cassandra(
                    CodedReason.of(ReasonCode.KAFKA_RUNS_CONTINUE),
                    CodedReason.of(ReasonCode.KAFKA_REPLICAS_MISSING, 3))))
        .isEqualTo("Läufe gehen weiter. 3 Partitionen haben zu wenige Replikate.");
  }

  @Test
  void wordsAProblemOfKafkaThatAnOlderNodeReports() {
    CodedReason degraded = CodedReason.of(ReasonCode.KAFKA_DEGRADED, "the lag is not known");

    assertThat(ReasonTexts.of(ENGLISH, cassandra(degraded)))
        .isEqualTo("Runs continue; the lag is not known.");
    assertThat(ReasonTexts.of(GERMAN, cassandra(degraded)))
        .isEqualTo("Läufe gehen weiter. Kafka meldet: the lag is not known.");
  }

  @Test
  void tellsWhereMnistWasSearched() {
    CodedReason missing = CodedReason.of(ReasonCode.MNIST_MISSING, "Tried: folder /data.");

    assertThat(ReasonTexts.text(ENGLISH, missing))
        .hasValue("waits for MNIST: Tried: folder /data.");
    assertThat(ReasonTexts.text(GERMAN, missing).orElseThrow()).endsWith(": Tried: folder /data.");
  }

  @Test
  void shortensOnlyCompleteIds() {
    assertThat(ReasonTexts.text(ENGLISH, CodedReason.of(ReasonCode.DATASET_LOOKUP, "202401151030")))
        .hasValue("waits for dataset 202401151030 to be found");
    assertThat(
            ReasonTexts.text(
                ENGLISH, CodedReason.of(ReasonCode.DATASET_LOOKUP, "53b9e828".repeat(8))))
        .hasValue("waits for dataset 53b9e828 to be found");
  }

  @Test
  void wordsAnUnknownReasonOfASearchInGeneral() {
    assertThat(
            ReasonTexts.of(GERMAN, cancelled(CodedReason.of(ReasonCode.STOPPED_BY_SEARCH, "so"))))
        .isEqualTo("wurde von seinem Suchlauf beendet");
  }

  private static RunView cancelled(CodedReason reason) {
    return SampleRuns.run("t", RunState.CANCELLED, run -> run.putPOJO("codedReason", reason));
  }

  private static Dependency cassandra(CodedReason... reasons) {
    return new Dependency(
        "cassandra", Health.State.DEGRADED, null, "It is tired.", List.of(reasons));
  }
}
