package io.trainyard.desktop.control.hyperparameter;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ContinueFieldsTest {
  @BeforeAll
  static void startToolkit() throws Exception {
    WindowThread.start();
  }

  private static ContinueFields fields(int bestEpoch) throws Exception {
    RunView run =
        SampleRuns.run(
            "a",
            RunState.SUCCEEDED,
            json -> json.withObject("/result").put("epochs", 8).put("bestEpoch", bestEpoch));
    return WindowThread.get(() -> new ContinueFields(new Translations(Language.ENGLISH), run, 2));
  }

  @Test
  void canStartFromTheBestEpoch() throws Exception {
    ContinueFields fields = fields(5);
    assertThat(fields.request()).isEqualTo(new ContinueRequest(2, null));
    assertThat(fields.fromBest().getText()).isEqualTo("From epoch 5, the best");

    WindowThread.get(() -> {
      fields.fromBest().fire();
      return true;
    });

    assertThat(fields.request()).isEqualTo(new ContinueRequest(2, "best"));
  }

  @Test
  void offersNoChoiceIfTheLastEpochIsTheBest() throws Exception {
    assertThat(fields(8).fromBest().isVisible()).isFalse();
  }
}
