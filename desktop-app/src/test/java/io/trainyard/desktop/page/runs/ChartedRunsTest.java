package io.trainyard.desktop.page.runs;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.page.SampleRuns;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChartedRunsTest {
  private final ChartedRuns charted = new ChartedRuns();
  private final List<RunView> listed =
      IntStream.range(0, 15).mapToObj(i -> SampleRuns.run("r" + i, RunState.SUCCEEDED)).toList();

  @Test
  void chartsTheFirstRunsOfTheTableInDifferentColours() {
    charted.update(listed::stream);

    assertThat(charted.runs()).hasSize(10).first().isEqualTo(listed.get(0));
    assertThat(charted.colours().values()).doesNotHaveDuplicates();
  }

  @Test
  void keepsTheColourOfARunWhenAnotherIsHidden() {
    charted.update(listed::stream);
    Integer before = charted.colours().get("r5");

    charted.toggle("r2");

    assertThat(charted.colours()).doesNotContainKey("r2").containsEntry("r5", before).hasSize(9);
  }

  @Test
  void addsARunFurtherDown() {
    charted.update(listed::stream);

    charted.toggle("r14");
    assertThat(charted.colours()).containsKey("r14").hasSize(10);

    charted.toggle("r14");
    assertThat(charted.colours()).doesNotContainKey("r14");
  }
}
