package io.trainyard.desktop.control.hyperparameter;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class SteeringFieldsTest {
  private final RunView inEpochTwo =
      SampleRuns.run(
          "a",
          RunState.RUNNING,
          run -> run.putPOJO("checkpoint", new Checkpoint("c", 9, 2, 400, null, null, null)));

  @BeforeAll
  static void startToolkit() throws Exception {
    WindowThread.start();
  }

  private SteeringFields fields() throws Exception {
    return WindowThread.get(
        () -> new SteeringFields(new Translations(Language.ENGLISH), inEpochTwo));
  }

  @Test
  void refusesFewerEpochsThanHaveBegun() throws Exception {
    SteeringFields fields = fields();

    fields.epochs().setText("1");

    assertThat(fields.unusable().get()).isTrue();
    assertThat(fields.hint().getText()).startsWith("Epoch 2 has already begun");
  }

  @Test
  void warnsAboutADivergingLearningRateAsInANewTraining() throws Exception {
    SteeringFields fields = fields();

    fields.rate().setText("5");

    assertThat(fields.hint().getText()).startsWith("Training diverges above 1");
    assertThat(fields.unusable().get()).isTrue();
    fields.anyway().setSelected(true);
    assertThat(fields.unusable().get()).isFalse();
    assertThat(fields.request()).isEqualTo(new SteerRequest(5.0, null));
  }

  @Test
  void saysWhatPreventsTheChangeBeforeAWarning() throws Exception {
    SteeringFields fields = fields();

    fields.rate().setText("5");
    fields.epochs().setText("1");

    assertThat(fields.unusable().get()).isTrue();
    assertThat(fields.hint().getText()).startsWith("Epoch 2 has already begun");
  }

  @Test
  void saysThatOtherEpochsEndATimeBudget() throws Exception {
    RunView timed =
        SampleRuns.run(
            "a",
            RunState.RUNNING,
            run -> {
              run.putArray("steering");
              run.withObject("/hyperparameters").put("time", "30m");
            });
    SteeringFields fields =
        WindowThread.get(() -> new SteeringFields(new Translations(Language.ENGLISH), timed));

    fields.epochs().setText("50");

    assertThat(fields.hint().getText()).contains("no longer keeps to its time");
    assertThat(fields.unusable().get()).isFalse();
  }

  @Test
  void hasNothingToSendAtFirst() throws Exception {
    assertThat(fields().unusable().get()).isTrue();
    assertThat(fields().hint().getText()).isEmpty();
  }

  @Test
  void eachLargeRaiseHasToBeAccepted() throws Exception {
    SteeringFields fields = fields();
    fields.rate().setText("0.01");
    assertThat(fields.anyway().isVisible()).isFalse();
    assertThat(fields.unusable().get()).isFalse();

    fields.rate().setText("0.5");
    assertThat(fields.hint().getText()).isEqualTo("500 times the present rate can ruin the model.");
    fields.anyway().setSelected(true);
    fields.rate().setText("0.9");

    assertThat(fields.anyway().isVisible()).isTrue();
    assertThat(fields.unusable().get()).isTrue();
  }
}
