package io.trainyard.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.JudgedAnswer;
import io.trainyard.engine.targets.Position;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MistakesTest {
  @Test
  void ofALabelThatIsMostlyZeroOnlyAWildValueIsDoubtful() {
    List<JudgedAnswer> answers =
        IntStream.range(0, 100).mapToObj(i -> offBy(i, i == 0 ? 9 : i < 30 ? 0.5 : 0.001)).toList();

    assertThat(Mistakes.doubtful(answers)).containsExactly(answers.get(0));
  }

  private static JudgedAnswer offBy(int index, double residual) {
    return new JudgedAnswer.OfNumber(new Position(Split.TEST, index), residual, 0, residual);
  }
}
