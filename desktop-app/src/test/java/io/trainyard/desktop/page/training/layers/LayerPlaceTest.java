package io.trainyard.desktop.page.training.layers;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.internal.layers.LayerText;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LayerPlaceTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          conv 8, relu, dense 9, relu          |  3 | conv 32           | conv 8, relu, conv 32, dense 9, relu
          conv 8, relu, dense 9, relu          |  0 | conv 32           | conv 8, conv 32, relu, dense 9, relu
          conv 8, flatten, dense 9             |  2 | maxpool 2         | conv 8, maxpool 2, flatten, dense 9
          conv 8, globalavgpool                |  1 | residual(conv 8)  | conv 8, residual(conv 8), globalavgpool
          conv 8, dense 9, relu                |  2 | globalavgpool     | conv 8, globalavgpool, dense 9, relu
          conv 8, conv 9, batchnorm, relu      |  0 | dense 5           | conv 8, conv 9, batchnorm, relu, dense 5
          conv 8, maxpool 2, dense 9           |  0 | flatten           | conv 8, maxpool 2, flatten, dense 9
          conv 8, dense 9                      |  1 | whiten            | whiten, conv 8, dense 9
          whiten, conv 8                       | -1 | relu              | whiten, relu, conv 8
          dense 9                              |  0 | conv 32           | conv 32, dense 9
          residual(conv 8, relu), dense 9      |  3 | conv 32           | residual(conv 8, relu), conv 32, dense 9
          residual(conv 8, relu), dense 9      |  1 | conv 32           | residual(conv 8, conv 32, relu), dense 9
          residual(conv 8, relu), dense 9      |  1 | maxpool 2         | residual(conv 8, relu), maxpool 2, dense 9
          residual(conv 8, relu)               |  2 | dense 5           | residual(conv 8, relu), dense 5
          conv 8, dense 9, residual(dense 9)   |  3 | dense 5           | conv 8, dense 9, residual(dense 9, dense 5)
          conv 8, residual(dense 9)            |  2 | conv 32           | conv 8, conv 32, residual(dense 9)
          conv 8, dense 9                      |  1 | batchnorm         | conv 8, dense 9, batchnorm
          lstm 8, batchnorm, dense 9           |  2 | lstm 5            | lstm 8, lstm 5, batchnorm, dense 9
          lstm 8, lstm 9                       |  0 | batchnorm         | lstm 8, lstm 9, batchnorm
          lstm 8, lstm 9                       |  0 | residual(dense 9) | lstm 8, lstm 9, residual(dense 9)
          lstm 8, dense 9                      |  1 | globalmaxpool     | lstm 8, globalmaxpool, dense 9
          conv 8, globalavgpool                |  1 | globalmaxpool     |
          whiten, conv 8                       |  1 | whiten            |
          """)
  void addsALayerWhereItFits(String before, int selected, String added, @Nullable String after) {
    LayerSpec layer = LayerText.parse(added).get(0);
    LayerPlace place = new LayerPlace(LayerDraft.parse(before), layer, before.startsWith("lstm"));

    assertThat(place.addBelow(selected).map(edit -> edit.draft().text()))
        .isEqualTo(Optional.ofNullable(after));
  }
}
