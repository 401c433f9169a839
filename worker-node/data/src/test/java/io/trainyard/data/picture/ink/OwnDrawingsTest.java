package io.trainyard.data.picture.ink;

import static io.trainyard.data.picture.ink.Sketch.RING;
import static io.trainyard.data.picture.ink.Sketch.ZED;
import static io.trainyard.data.picture.ink.Sketch.at;
import static io.trainyard.data.picture.ink.Sketch.grey;
import static io.trainyard.data.picture.ink.Sketch.likeness;
import static java.awt.Color.BLACK;
import static java.awt.Color.WHITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.kind.Item;
import io.trainyard.data.kind.PreparedItem;
import io.trainyard.data.picture.PredictionItem;
import java.awt.Color;
import java.awt.Rectangle;
import java.awt.Shape;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** People's own drawings, for a model of MNIST. */
class OwnDrawingsTest {
  private static final ItemShape DIGIT = ItemShape.of(28, 28);
  private static final PicturePreparation MNIST =
      PicturePreparation.of(PicturePreparation.Fit.DRAWING).with(KnownStyles.MNIST);

  enum Scene {
    DIM_PAPER,
    SHADE,
    HARD_SHADOW,
    SHEET_ON_A_TABLE,
    FRAME,
    FIELD_OF_A_FORM,
    SPECKS,
    THUMB,
    RULED_PAPER,
    THIN_PEN,
    YELLOW_PEN,
    CHALK,
    TIGHT_CROP,
    SMALL_AND_OFF_CENTRE;

    Sketch of(Shape figure) {
      Shape drawn = at(figure, 130, 110, 80);
      return switch (this) {
        case DIM_PAPER -> paper(grey(110)).draw(drawn, grey(25), 7).grainy(0.03);
        case SHADE ->
            paper(grey(220)).draw(drawn, grey(50), 7).lit((x, y) -> 1 - x / 500).grainy(0.02);
        case HARD_SHADOW ->
            paper(grey(220)).draw(drawn, grey(50), 7).lit((x, y) -> x + y > 250 ? 0.45 : 1);
        case SHEET_ON_A_TABLE ->
            paper(grey(60))
                .grainy(0.15)
                .fill(new Rectangle(50, 30, 190, 150), grey(210))
                .draw(drawn, BLACK, 7);
        case FRAME -> paper(WHITE).draw(new Rectangle(300, 200), BLACK, 5).draw(drawn, BLACK, 7);
        case FIELD_OF_A_FORM ->
            paper(WHITE).draw(new Rectangle(60, 40, 170, 140), BLACK, 3).draw(drawn, BLACK, 7);
        case SPECKS ->
            paper(WHITE)
                .draw(drawn, grey(120), 7)
                .fill(at(RING, 260, 30, 5), BLACK)
                .fill(at(RING, 180, 160, 4), BLACK);
        case THUMB ->
            paper(WHITE)
                .draw(drawn, BLACK, 7)
                .fill(new Ellipse2D.Double(240, 80, 120, 50), grey(70));
        case RULED_PAPER -> ruled().draw(drawn, BLACK, 7);
        case THIN_PEN -> paper(WHITE).draw(drawn, BLACK, 1);
        case YELLOW_PEN -> paper(WHITE).draw(drawn, new Color(255, 245, 60), 7).grainy(0.02);
        case CHALK -> paper(grey(50)).draw(drawn, grey(190), 7).grainy(0.15);
        case TIGHT_CROP -> new Sketch(62, 88, WHITE).draw(at(figure, 31, 44, 80), BLACK, 8);
        case SMALL_AND_OFF_CENTRE ->
            new Sketch(28, 28, BLACK).draw(at(figure, 8, 9, 13), WHITE, 1.3);
      };
    }

    private static Sketch ruled() {
      Sketch paper = paper(WHITE);
      for (int y = 10; y < 200; y += 35) {
        paper.draw(new Line2D.Double(0, y, 300, y + 8), grey(170), 2);
      }
      return paper;
    }
  }

  private static Sketch paper(Color colour) {
    return new Sketch(300, 200, colour);
  }

  @ParameterizedTest
  @EnumSource
  void aDrawingLooksAsIfAMarkerHadMadeItOnWhitePaper(Scene scene) {
    byte[] ring = auto(paper(WHITE).draw(at(RING, 150, 100, 150), BLACK, 15)).item();
    byte[] zed = auto(paper(WHITE).draw(at(ZED, 150, 100, 150), BLACK, 15)).item();

    PredictionItem made = auto(scene.of(ZED));

    assertThat(bestLikeness(auto(scene.of(RING)).item(), ring)).isGreaterThan(0.85);
    assertThat(bestLikeness(made.item(), zed)).isGreaterThan(0.85);
    assertThat(bestLikeness(made.item(), ring)).isLessThan(0.6);
    assertThat(ItemLook.of(made.item(), DIGIT).has(KnownStyles.MNIST)).isTrue();
  }

  /** Ink is placed at whole pixels, so that equal drawings may lie one pixel apart. */
  private static double bestLikeness(byte[] item, byte[] other) {
    return IntStream.of(0, 1, 2, 28, 29, 30, 56, 57, 58)
        .mapToDouble(from ->
            likeness(
                Arrays.copyOfRange(item, from, from + 726), Arrays.copyOfRange(other, 29, 755)))
        .max()
        .orElseThrow();
  }

  @Test
  void saysWhatWasDone() {
    assertThat(auto(Scene.THIN_PEN.of(ZED)).use())
        .isEqualTo(new PictureUse(300, 200, true, true, null, true));
    assertThat(auto(Scene.SPECKS.of(ZED)).use().cleaned()).isTrue();
    assertThat(auto(Scene.CHALK.of(ZED)).use().inverted()).isFalse();
  }

  @Test
  void aDotThatBelongsToTheDrawingStays() {
    Sketch letter = paper(WHITE).draw(new Line2D.Double(150, 80, 150, 170), BLACK, 10);

    PredictionItem made = auto(letter.fill(at(RING, 150, 55, 14), BLACK));

    assertThat(made.use().cleaned()).isNull();
    assertThat(new InkParts(ItemLook.of(made.item(), DIGIT).ink(true)).all()).hasSize(2);
  }

  @Test
  void aSceneIsNotCutOut() {
    PreparedItem made = prepared(scene(), Invert.AUTO, Fit.AUTO);

    assertThat(Objects.requireNonNull(made.picture()).centred()).isFalse();
    assertThat(made.doubt()).isEqualTo(ImportNote.PICTURE_WITHOUT_INK.sentence());
  }

  private static Sketch scene() {
    return paper(grey(128))
        .lit((x, y) -> 1 + 0.4 * Math.sin(x / 9 + y / 23) + 0.4 * Math.sin(y / 7));
  }

  @Test
  void onlyAnUnfamiliarPictureGetsTheCauseAndTheOption() {
    Sketch dim = Scene.DIM_PAPER.of(ZED);
    PreparedItem small = prepared(Scene.SMALL_AND_OFF_CENTRE.of(ZED), Invert.AUTO, Fit.WHOLE);

    assertThat(small.notes(false)).isEmpty();
    assertThat(small.notes(true)).singleElement().asString().endsWith("Try --fit ink.");
    assertThat(prepared(dim, Invert.NO, Fit.AUTO).doubt()).endsWith("Try --invert yes.");
    assertThat(prepared(dim, Invert.AUTO, Fit.AUTO).doubt())
        .endsWith("try --fit whole or --invert no.");
  }

  @Test
  void anyPictureGivesAnItemWithAnyOptions() {
    Random random = new Random(7);
    for (int i = 0; i < 300; i++) {
      int width = 1 + random.nextInt(i % 3 == 0 ? 4 : 70);
      int height = 1 + random.nextInt(i % 5 == 0 ? 4 : 70);
      Shape figure =
          at(
              i % 2 == 0 ? RING : ZED,
              random.nextInt(width),
              random.nextInt(height),
              random.nextInt(60));
      Sketch sketch =
          new Sketch(width, height, new Color(random.nextInt()))
              .draw(figure, new Color(random.nextInt()), random.nextDouble() * 9);
      ItemShape shape =
          i % 4 == 0 ? ItemShape.of(9, 40, 3) : ItemShape.of(1 + random.nextInt(40), 28);
      Invert invert = List.of(Invert.values()).get(random.nextInt(3));

      PredictionItem made =
          PredictionItem.of(
              sketch.png(), shape, MNIST, invert, List.of(Fit.values()).get(random.nextInt(3)));

      assertThat(made.item()).hasSize(shape.size());
      assertThat(made.use().inverted() ? Invert.NO : Invert.YES).isNotEqualTo(invert);
    }
  }

  private static PreparedItem prepared(Sketch sketch, Invert invert, Fit fit) {
    return DataKinds.of(MNIST).preparer(DIGIT).prepare(Item.Picture.of(sketch.png(), invert, fit));
  }

  private static PredictionItem auto(Sketch sketch) {
    return PredictionItem.of(sketch.png(), DIGIT, MNIST, Invert.AUTO, Fit.AUTO);
  }
}
