package io.trainyard.engine.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.model.Explanation;
import io.trainyard.data.item.ItemContent;
import java.util.List;
import org.junit.jupiter.api.Test;

class WordOcclusionTest {
  @Test
  void leavesOutOneWordOfOneColumn() {
    WordOcclusion words =
        new WordOcclusion(new ItemContent(new float[2], List.of("not  bad\nat all", "很好")), 24);

    assertThat(words.parts()).isEqualTo(6);
    assertThat(words.without(1).texts()).containsExactly("not  at all", "很好");
    assertThat(words.without(4).texts()).containsExactly("not  bad\nat all", "好");
  }

  @Test
  void leavesOutARepeatedWordEverywhere() {
    WordOcclusion words =
        new WordOcclusion(new ItemContent(new float[1], List.of("Awful, just awful!")), 24);

    assertThat(words.parts()).isEqualTo(2);
    assertThat(words.without(0).texts()).containsExactly("just");
  }

  @Test
  void neighboursInALongTextShareAPart() {
    WordOcclusion words =
        new WordOcclusion(new ItemContent(new float[1], List.of("a b c d e f g")), 3);

    assertThat(words.parts()).isEqualTo(3);
    assertThat(words.without(1).texts()).containsExactly("a b c g");
    assertThat(words.words(0, new double[] {1, 2}))
        .extracting(Explanation.Word::effect)
        .containsExactly(1.0, 1.0, 1.0, 2.0, 2.0, 2.0, 0.0);
  }
}
