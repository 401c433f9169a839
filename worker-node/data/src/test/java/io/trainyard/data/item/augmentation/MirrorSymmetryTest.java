package io.trainyard.data.item.augmentation;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.data.item.ItemShape;
import io.trainyard.data.synthetic.SyntheticDigits;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MirrorSymmetryTest {
  private static final int SIDE = 32;
  private static final Figure DISC = (x, y) -> x * x + y * y < 50;
  private static final Figure CROSS = (x, y) -> Math.abs(x * y) < 8 && x * x + y * y < 80;
  private static final Figure STRIPES =
      (x, y) -> Math.floorMod(x + y, 12) < 6 && x * x + y * y < 200;
  private static final Figure RIGHT_ARROW =
      (x, y) -> x < 0 ? x > -9 && Math.abs(y) < 2 : Math.abs(y) < 8 - x;
  private static final Figure LEFT_ARROW = (x, y) -> RIGHT_ARROW.covers(-x, y);
  private static final Figure UP_ARROW = (x, y) -> RIGHT_ARROW.covers(-y, x);
  private static final Figure LETTER_L =
      (x, y) -> x > -6 && x < 6 && Math.abs(y) < 9 && (x < -2 || y > 5);

  private final Random random = new Random(1);

  private interface Figure {
    boolean covers(int x, int y);
  }

  @Test
  void holdsForSymmetricFigures() {
    assertThat(holds(200, List.of(DISC, CROSS, UP_ARROW))).isTrue();
  }

  @Test
  void holdsIfEachClassFacesBothWays() {
    MirrorSymmetry symmetry = new MirrorSymmetry(ItemShape.of(SIDE, SIDE, 3));
    for (int i = 0; i < 200; i++) {
      symmetry.add(picture(random.nextBoolean() ? LEFT_ARROW : RIGHT_ARROW), 0);
      symmetry.add(picture(DISC), 1);
    }

    assertThat(symmetry.holds()).isTrue();
  }

  @Test
  void theSampleIsLargeEnoughForAHundredClassesThatFaceBothWays() {
    MirrorSymmetry symmetry = new MirrorSymmetry(ItemShape.of(SIDE, SIDE, 3));
    List<Figure> figures = List.of(STRIPES, (x, y) -> STRIPES.covers(-x, y));
    for (int i = 0; i < MirrorSymmetry.sampleSize(100); i++) {
      symmetry.add(picture(figures.get(random.nextInt(2))), random.nextInt(100));
      if (i + 1 == MirrorSymmetry.sampleSize(10)) {
        assertThat(symmetry.holds()).as("with the sample for ten classes").isFalse();
      }
    }

    assertThat(symmetry.holds()).isTrue();
  }

  @Test
  void failsIfTheMirrorTurnsOneClassIntoAnother() {
    assertThat(holds(200, List.of(LEFT_ARROW, RIGHT_ARROW))).isFalse();
  }

  @Test
  void failsIfOneClassOfManyHasADirection() {
    List<Figure> figures = new ArrayList<>(Collections.nCopies(20, DISC));
    figures.add(LETTER_L);

    assertThat(holds(60, figures)).isFalse();
  }

  @Test
  void failsWithTooFewPicturesToTell() {
    assertThat(holds(1, List.of(DISC, CROSS))).isFalse();
    assertThat(holds(5, List.of(DISC, CROSS))).isFalse();
  }

  @Test
  void failsForDigits() {
    SyntheticDigits digits = new SyntheticDigits(500, 1);
    MirrorSymmetry symmetry = new MirrorSymmetry(digits.itemShape());
    for (int i = 0; i < digits.items(); i++) {
      ByteBuffer picture = ByteBuffer.allocate(digits.itemBytes());
      digits.read(i, picture);
      symmetry.add(picture.array(), digits.label(i));
    }

    assertThat(symmetry.holds()).isFalse();
  }

  private boolean holds(int picturesOfEach, List<Figure> classes) {
    MirrorSymmetry symmetry = new MirrorSymmetry(ItemShape.of(SIDE, SIDE, 3));
    for (int i = 0; i < picturesOfEach * classes.size(); i++) {
      symmetry.add(picture(classes.get(i % classes.size())), i % classes.size());
    }
    return symmetry.holds();
  }

  /** Draws the figure at a random place, in random colours and with noise. */
  private byte[] picture(Figure figure) {
    int centreX = 12 + random.nextInt(8);
    int centreY = 12 + random.nextInt(8);
    int[] paper = random.ints(3, 0, 230).toArray();
    int[] ink = random.ints(3, 0, 230).toArray();
    byte[] picture = new byte[SIDE * SIDE * 3];
    for (int at = 0; at < picture.length; at++) {
      boolean covered = figure.covers(at / 3 % SIDE - centreX, at / 3 / SIDE - centreY);
      picture[at] = (byte) ((covered ? ink : paper)[at % 3] + random.nextInt(25));
    }
    return picture;
  }
}
