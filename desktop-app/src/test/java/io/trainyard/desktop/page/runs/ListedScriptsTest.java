package io.trainyard.desktop.page.runs;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.search.SearchGoal;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.SampleScripts;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.shared.command.RunCommand;
import io.trainyard.desktop.text.DisplayedState;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.ScriptTexts;
import io.trainyard.desktop.text.Translations;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ListedScriptsTest {
  private static final RunView SCRIPT = SampleScripts.run("s", RunState.RUNNING);

  private final Translations texts = new Translations(Language.ENGLISH);

  private static boolean finds(RunFilter filter, RunView run) {
    return filter.matches(run, DatasetNames.NONE);
  }

  @Test
  void aRowHasTheKindTheFileTheStepAndTheAccuracy() {
    assertThat(texts.modelNames().of(SCRIPT)).isEqualTo("Script · train.py");
    assertThat(new RunTexts(texts).progressText(SCRIPT)).isEqualTo("step 1,200");
    assertThat(new EstimateTexts(texts).figure(SCRIPT)).isEqualTo("0.875 val/acc");
    var goal = Optional.of(new SearchGoal("loss", false, null));
    assertThat(new ScriptTexts(texts).result(SCRIPT, goal)).contains("0.25 loss");
  }

  @Test
  void filtersFindAScriptByWhatItIsAndNotAsAModelOrDataset() {
    assertThat(finds(RunFilter.ALL.withScripts(), SCRIPT)).isTrue();
    assertThat(finds(RunFilter.ALL.withText("train.py"), SCRIPT)).isTrue();
    assertThat(finds(RunFilter.ALL.withScripts(), SampleRuns.run("a", RunState.RUNNING))).isFalse();
    assertThat(
            finds(
                RunFilter.ALL.withModel(
                    ModelOption.of(ModelType.MLP, Hyperparameters.defaultsOf(ModelType.MLP))),
                SCRIPT))
        .isFalse();
    assertThat(finds(RunFilter.ALL.withDataset("train.py"), SCRIPT)).isFalse();
  }

  @Test
  void aFilterThatWasSavedBeforeThereWereScriptsIsRead() throws IOException {
    byte[] saved = "{\"text\": \"a\", \"archived\": false}".getBytes(StandardCharsets.UTF_8);

    assertThat(Json.read(saved, RunFilter.class)).isEqualTo(RunFilter.ALL.withText("a"));
  }

  @Test
  void noContactIsAStateOfItsOwn() {
    RunView silent = SampleScripts.silent("s");

    assertThat(new RunTexts(texts).state(silent)).isEqualTo("No contact");
    assertThat(StatusTone.of(silent)).isEqualTo(StatusTone.WARNING);
    assertThat(finds(RunFilter.ALL.withState(DisplayedState.NO_CONTACT), silent)).isTrue();
  }

  @Test
  void onlyAQueuedScriptCanBeRetried() {
    RunView queued =
        SampleScripts.run(
            "s",
            RunState.FAILED,
            json ->
                json.withObject("/script/spec")
                    .putPOJO(
                        "job", new ScriptJob("a".repeat(64), null, 0, null, null, null, null)));

    assertThat(commands(SCRIPT)).containsExactly("OPEN", "CANCEL", "RUN_AGAIN", "SEARCH", "EDIT");
    assertThat(commands(SampleScripts.run("s", RunState.FAILED)))
        .containsExactly(
            "OPEN", "RESUME_SCRIPT", "RUN_AGAIN", "SEARCH", "EDIT", "ARCHIVE", "EXPORT", "REMOVE");
    assertThat(commands(queued)).contains("RUN_AGAIN").doesNotContain("RETRY");
  }

  private static Stream<String> commands(RunView run) {
    return Stream.of(RunCommand.values())
        .filter(command -> command.appliesTo(List.of(run)))
        .map(RunCommand::name);
  }
}
