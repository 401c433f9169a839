package io.trainyard.data.extension.detection;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.PaddedPicture;
import io.trainyard.data.picture.PictureSize;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DetectionSizeTest {
  private static final PictureSize WIDE = new PictureSize(48, 64);
  private static final PictureSize TALL = new PictureSize(4000, 3000);

  @Test
  void nearlyAllPicturesGiveTheProportionsAndSmallObjectsALargerSide() {
    assertThat(
            DetectionSize.choose(
                Stream.concat(Collections.nCopies(30, WIDE).stream(), Stream.of(TALL)).toList(),
                new double[] {0.01, 0.2, 0.2, 0.2}))
        .isEqualTo(new PictureSize(294, 392));
    assertThat(
            DetectionSize.choose(
                List.of(WIDE, WIDE, WIDE, TALL), new double[] {0.01, 0.04, 0.2, 0.2}))
        .isEqualTo(new PictureSize(448, 448));
  }

  @Test
  void aWantedSizeIsLimited() {
    assertThat(DetectionSize.nearest(new PictureSize(10, 1024)))
        .isEqualTo(new PictureSize(56, 1022));
  }

  @Test
  void tinyObjectsGetTwoTokensInWholeTilesUpToTheLargestItem() {
    double[] tiny = {0.01, 1.0 / 32, 0.2, 0.2};
    PictureSize size = DetectionSize.choose(List.of(WIDE), tiny);

    assertThat(size).isEqualTo(new PictureSize(672, 896));
    assertThat(DetectionSize.aboutTiles(size, tiny).orElseThrow()).contains("1/32", "672x896");
    assertThat(DetectionSize.aboutTiles(size, new double[] {0.04})).isEmpty();
    assertThat(DetectionSize.choose(List.of(TALL), new double[] {0.001}))
        .isEqualTo(new PictureSize(1260, 966));
  }

  @Test
  void aPaddedPictureLiesAtWholePixels() {
    assertThat(PaddedPicture.placeOf(16, 6, ItemShape.of(8, 8, 3)))
        .isEqualTo(new BoundingBox(0, 0.25, 1, 0.625));
  }
}
