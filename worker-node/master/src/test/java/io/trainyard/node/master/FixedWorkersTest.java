package io.trainyard.node.master;

import static io.trainyard.contract.run.ModelType.CNN;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.journal.JournalEvent.Submitted;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.node.choice.FakeResources;
import io.trainyard.node.run.Run;
import io.trainyard.node.search.RunIds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the master records and says about a run with {@code --workers}. */
class FixedWorkersTest {
  private final InMemoryJournal journal = new InMemoryJournal();
  private final InMemoryDatasets datasets = new InMemoryDatasets();
  private final SubmissionService submissions =
      new SubmissionService(journal, datasets, new FakeResources().settings(), new ManualTimer());

  @BeforeEach
  void storeColourPictures() {
    datasets.itemShape = List.of(24, 24, 3);
    datasets.itemsInManifest = 1_000;
    datasets.idByName.put("badges", "badges");
  }

  @Test
  void aRequestThatIsRepeatedAfterAnUpgradeFindsItsRun() throws IOException {
    String id = RunIds.ofKey("key");
    journal.scenario.then(Submitted.of(id, released(), RunIds.hash(Json.bytes(released()))));
    String fields = "'epochs':1,'batchSize':8,'learningRate':0.01,'seed':1,'optimizer':'muon'";

    assertThat(submissions.submit(CNN, request(fields + ",'workers':2"), "key").runId())
        .isEqualTo(id);
  }

  /** An epoch has 10 iterations. */
  @ParameterizedTest
  @CsvSource({"10, 100, 1,", "10, 99, 1, 9", "4, 40, 1,", "3, 1, 1, 2", "2, 1, 1,", "10, 1, 3,"})
  void warnsIfTheRunIsTooShortForItsWorkers(
      int workers, int epochs, int folds, @Nullable Integer most) throws IOException {
    Run run =
        submit(
            "'batchSize':100,'workers':%d,'epochs':%d,'folds':%d"
                .formatted(workers, epochs, folds));

    assertThat(notes(run))
        .map(note -> SettingNote.text(note, Sentences.PLAIN).orElseThrow())
        .hasSize(most == null ? 0 : 1)
        .allSatisfy(
            text -> assertThat(text).contains(workers + " workers can", "at most " + most + " "));
  }

  private static TrainingSpec released() {
    var stored = new Hyperparameters(1, 8, 0.01, 1, Map.of("optimizer", "muon"));
    return TrainingSpec.of(CNN, "badges", stored, null, List.of(), 2);
  }

  private Run submit(String fields) throws IOException {
    return journal.scenario.run(submissions.submit(CNN, request(fields), null).runId());
  }

  private static TaskRequest request(String fields) throws IOException {
    return read("{'dataset':'badges'," + fields + "}", TaskRequest.class);
  }

  private static <T> T read(String json, Class<T> type) throws IOException {
    return Json.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), type);
  }

  private static List<CodedReason> notes(Run run) {
    ModelChoice choice = run.spec().training().choice();
    return choice == null
        ? List.of()
        : choice.codedReasons().stream().filter(SettingNote::isNote).toList();
  }
}
