package io.trainyard.desktop.page.training.layers;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.internal.layers.LayerPreset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class LayerDraftTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          relu, tanh                            | 0 | tanh, relu                            | 1
          relu, residual(tanh)                  | 0 | residual(relu, tanh)                  | 1
          residual(relu, tanh)                  | 1 | residual(tanh, relu)                  | 2
          residual(tanh, relu)                  | 2 | residual(tanh), relu                  | 2
          residual(tanh, relu), residual(gelu)  | 2 | residual(tanh), relu, residual(gelu)  | 2
          residual(tanh, relu), gelu            | 0 | gelu, residual(tanh, relu)            | 1
          residual(tanh), residual(gelu, relu)  | 0 | residual(gelu, relu), residual(tanh)  | 3
          """)
  void movesARowDownAndUpAgain(String before, int from, String after, int to) {
    assertThat(LayerDraft.parse(before).move(from, false)).isEqualTo(edit(after, to));
    assertThat(LayerDraft.parse(after).move(to, true)).isEqualTo(edit(before, from));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          relu           | 0 | residual(relu, tanh, gelu), selu                 | 1
          relu           | 2 | residual(tanh, gelu, relu), selu                 | 3
          relu           | 3 | residual(tanh, gelu), selu, relu                 | 4
          residual(relu) | 1 | residual(tanh, gelu), residual(relu), selu       | 3
          """)
  void addsBelowARow(String added, int below, String after, int at) {
    LayerDraft draft = LayerDraft.parse("residual(tanh, gelu), selu");

    assertThat(draft.add(below, LayerDraft.parse(added).rows())).isEqualTo(edit(after, at));
  }

  @Test
  void removesABlockWithItsLayers() {
    assertThat(LayerDraft.parse("relu, residual(tanh, gelu)").remove(1)).isEqualTo(edit("relu", 0));
    assertThat(LayerDraft.parse("relu").remove(0)).isEqualTo(edit("", -1));
  }

  @Test
  void nothingMovesPastTheEnds() {
    LayerDraft draft = LayerDraft.parse("relu, residual(tanh)");

    assertThat(draft.canMove(0, true)).isFalse();
    assertThat(draft.canMove(1, false)).isFalse();
    assertThat(draft.canMove(2, false)).as("out of its block").isTrue();
  }

  @ParameterizedTest
  @EnumSource(LayerPreset.class)
  void writesAPresetAsItReadsIt(LayerPreset preset) {
    assertThat(LayerDraft.parse(preset.key()).text()).isEqualTo(preset.text());
  }

  private static LayerDraft.Edit edit(String text, int index) {
    return new LayerDraft.Edit(LayerDraft.parse(text), index);
  }
}
