package io.trainyard.contract.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.PicturePreparation.Fit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PicturePreparationFinderTest {
  private static final List<String> DIGITS =
      List.of("0", "1", "2", "3", "4", "5", "6", "7", "8", "9");

  @Test
  void storedPreparationCounts() {
    assertThat(fit(PicturePreparation.of(Fit.PAD), List.of(28, 28), DIGITS)).isEqualTo(Fit.PAD);
  }

  @Test
  void greyDigitsWithoutAPreparationAreDrawings() {
    assertThat(fit(null, List.of(28, 28), DIGITS)).isEqualTo(Fit.DRAWING);
    assertThat(fit(null, List.of(28, 28, 1), DIGITS)).isEqualTo(Fit.DRAWING);
  }

  @Test
  void otherPicturesWithoutAPreparationWereStretched() {
    assertThat(fit(null, List.of(28, 28, 3), DIGITS)).isEqualTo(Fit.STRETCH);
    assertThat(fit(null, List.of(32, 32), DIGITS)).isEqualTo(Fit.STRETCH);
    assertThat(fit(null, List.of(28, 28), List.of("0", "1"))).isEqualTo(Fit.STRETCH);
  }

  private static Fit fit(@Nullable Preparation stored, List<Integer> shape, List<String> labels) {
    return PicturePreparationFinder.of(stored, shape, labels).fit();
  }
}
