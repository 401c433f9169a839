package io.trainyard.desktop.shared.runs;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.MetricRange;
import io.trainyard.desktop.page.SampleScripts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GroupValuesTest {
  private final RunView first = script("a", "32", 0.5);
  private final RunView second = script("b", "64", 0.9);
  private final RunEntry group =
      RunEntry.of(new RunGroup("0.1", List.of(first, second), null, false));

  private static RunView script(String id, String batch, double f1) {
    return SampleScripts.run(
            id,
            RunState.SUCCEEDED,
            json -> json.withObject("/script/config").put("lr", "0.1").put("batch", batch))
        .with("digits", Map.of("val/f1", new MetricRange(3, f1, 0, 1)));
  }

  @Test
  void aGroupHasTheBestValueOfEachMetric() {
    assertThat(group.runFor(RunField.parse("last:val/f1"))).contains(second);
  }

  @Test
  void aGroupHasOnlyTheSettingsThatItsRunsShare() {
    assertThat(group.runFor(RunField.parse("config.lr"))).isPresent();
    assertThat(group.runFor(RunField.parse("config.batch"))).isEmpty();
  }
}
