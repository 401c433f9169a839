package io.trainyard.data.picture.ink;

import static io.trainyard.data.picture.ink.Sketch.RING;
import static io.trainyard.data.picture.ink.Sketch.SHIRT;
import static io.trainyard.data.picture.ink.Sketch.ZED;
import static io.trainyard.data.picture.ink.Sketch.at;
import static io.trainyard.data.picture.ink.Sketch.grey;
import static java.awt.Color.BLACK;
import static java.awt.Color.WHITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.dataset.picture.PictureStyle;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.idx.IdxDatasetReader;
import io.trainyard.data.idx.IdxFilePaths;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.picture.PictureArchiveBuilder;
import io.trainyard.data.picture.PictureFolderReader;
import io.trainyard.data.picture.PredictionItem;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.awt.Color;
import java.awt.Rectangle;
import java.awt.Shape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new picture gets the style of the dataset, and the dataset's own pictures stay as they are. */
class StyleMeasurementTest {
  @TempDir Path folder;
  private final Random random = new Random(3);

  private record Trained(ItemShape shape, PicturePreparation preparation) {
    PredictionItem ask(Sketch sketch) {
      return PredictionItem.of(sketch.png(), shape, preparation, Invert.AUTO, Fit.AUTO);
    }

    /** How much the item of a new picture looks like a picture of the dataset. */
    double likeness(Sketch asked, Sketch own) {
      byte[] stored = PredictionItem.of(own.png(), shape, preparation, Invert.NO, Fit.WHOLE).item();
      return Sketch.likeness(ask(asked).item(), stored);
    }
  }

  @Test
  void anObjectFillsTheFrameIfThoseOfTheDatasetDo() throws IOException {
    IntFunction<Sketch> clothes =
        i ->
            new Sketch(28, 28, BLACK)
                .fill(at(i % 2 == 0 ? SHIRT : RING, 14, 14, 28), grey(230 + i % 20));
    Trained trained = train(clothes);

    Sketch photo =
        new Sketch(300, 200, grey(200))
            .fill(at(SHIRT, 80, 120, 90), grey(60))
            .lit((x, y) -> 1 - x / 900);

    assertThat(trained.likeness(photo, clothes.apply(0))).isGreaterThan(0.95);
  }

  /** Its pattern gives it the mean width of a line. One is an outlier, which widens the ranges. */
  private static Sketch stripedShirt(int number, int zoom, Color paper) {
    int side = 28 * zoom;
    Sketch sketch = new Sketch(side, side, BLACK);
    sketch.fill(at(SHIRT, side / 2.0, side / 2.0, number == 3 ? side / 4.0 : side), WHITE);
    int period = 4 + number % 2 * 2;
    sketch.lit((x, y) -> (int) y / zoom % period < 2 ? 0.3 : 1);
    return paper.equals(WHITE) ? sketch.inverted() : sketch;
  }

  @Test
  void theSameObjectAtAnotherSizeOrInvertedGivesTheSameItem() throws IOException {
    Trained trained = train(i -> stripedShirt(i, 1, BLACK));
    PictureStyle style = Objects.requireNonNull(trained.preparation().style());
    Sketch own = stripedShirt(0, 1, BLACK);

    assertThat(style.ink().stroke()).isNull();
    for (Color paper : List.of(BLACK, WHITE)) {
      Sketch larger = stripedShirt(0, 2, paper);
      assertThat(trained.ask(larger).use())
          .isEqualTo(new PictureUse(56, 56, paper.equals(WHITE), false, null, null));
      assertThat(trained.likeness(larger, own)).isGreaterThan(0.97);
    }
  }

  @Test
  void anObjectAsSmallAsAnOutlierStillGetsTheTypicalSize() throws IOException {
    Trained trained = train(i -> stripedShirt(i, 1, BLACK));
    Sketch far = new Sketch(112, 112, BLACK).fill(at(SHIRT, 56, 56, 56), WHITE);
    Sketch near = new Sketch(28, 28, BLACK).fill(at(SHIRT, 14, 14, 28), WHITE);

    assertThat(trained.likeness(far, near)).isGreaterThan(0.95);
  }

  @Test
  void theGapsOfAnObjectAreNotTakenForIt() throws IOException {
    Trained trained = train(i -> stripedShirt(i, 1, BLACK));
    Sketch hollow = new Sketch(200, 150, BLACK).draw(at(RING, 80, 70, 90), WHITE, 5);

    assertThat(trained.ask(hollow).use().inverted()).isFalse();
  }

  @Test
  void thickLinesThatFillTheFrameStayLines() throws IOException {
    Trained trained =
        train(
            i -> new Sketch(28, 28, BLACK).draw(at(i % 2 == 0 ? ZED : RING, 14, 14, 24), WHITE, 4));

    assertThat(Objects.requireNonNull(trained.preparation().style()).ink().stroke()).isNotNull();
  }

  @Test
  void chalkBecomesDarkOnWhiteWithTheSizePlaceAndStrokeOfTheDataset() throws IOException {
    IntFunction<Sketch> drawings =
        i -> new Sketch(120, 80, WHITE).draw(at(i % 2 == 0 ? ZED : RING, 40, 30, 36), BLACK, 4);
    Trained trained = train(drawings);

    Sketch chalk = new Sketch(300, 300, grey(40)).draw(at(ZED, 170, 160, 200), WHITE, 3);

    assertThat(trained.likeness(chalk, drawings.apply(0))).isGreaterThan(0.85);
    assertThat(trained.ask(chalk).use().inverted()).isTrue();
  }

  @Test
  void aColouredObjectKeepsItsColour() throws IOException {
    IntFunction<Sketch> products =
        i ->
            new Sketch(40, 40, WHITE)
                .fill(at(SHIRT, 20, 20, 30), i % 2 == 0 ? Color.RED : Color.MAGENTA);
    Trained trained = train(products);

    Sketch photo = new Sketch(300, 200, grey(190)).fill(at(SHIRT, 80, 120, 70), Color.RED);

    assertThat(trained.likeness(photo, products.apply(0))).isGreaterThan(0.95);
    assertThat(trained.likeness(photo, products.apply(1))).isLessThan(0.8);
  }

  @Test
  void aPlaceThatTellsTheClassIsKept() throws IOException {
    IntFunction<Sketch> sides =
        i -> new Sketch(40, 40, BLACK).draw(at(RING, i % 2 == 0 ? 10 : 30, 20, 14), WHITE, 2);
    Trained trained = train(sides);

    for (int side = 0; side < 2; side++) {
      Sketch photo =
          new Sketch(200, 200, grey(180)).draw(at(RING, 50 + 100 * side, 100, 70), BLACK, 10);
      assertThat(trained.likeness(photo, sides.apply(side))).isGreaterThan(0.85);
    }
  }

  @Test
  void aSizeThatTellsTheClassIsKept() throws IOException {
    IntFunction<Sketch> sizes =
        i -> new Sketch(40, 40, BLACK).fill(at(RING, 20, 20, i % 2 == 0 ? 12 : 30), WHITE);
    Trained trained = train(sizes);

    for (int size = 0; size < 2; size++) {
      Sketch photo = new Sketch(200, 200, WHITE).fill(at(RING, 100, 100, 60 + 90 * size), BLACK);
      assertThat(trained.likeness(photo, sizes.apply(size))).isGreaterThan(0.9);
    }
  }

  @Test
  void aFrameStaysIfThePicturesOfTheDatasetHaveOne() throws IOException {
    IntFunction<Sketch> signs =
        i ->
            new Sketch(48, 48, WHITE)
                .draw(new Rectangle(5, 5, 38, 38), BLACK, 2)
                .draw(at(i % 2 == 0 ? ZED : RING, 24, 24, 20), BLACK, 2);
    Trained trained = train(signs);

    Sketch photo =
        new Sketch(300, 200, grey(150))
            .draw(new Rectangle(25, 25, 114, 114), BLACK, 6)
            .draw(at(ZED, 82, 82, 60), BLACK, 6);

    assertThat(trained.likeness(photo, signs.apply(0))).isGreaterThan(0.85);
  }

  @Test
  void picturesOfAnySizeWithOutliersAmongThemStayAsTheyAre() throws IOException {
    Trained trained =
        train(i -> {
          int side = 60 + random.nextInt(40);
          Shape figure = i == 7 ? at(ZED, 12, 12, 15) : at(ZED, side / 2.0, side / 2.0, 0.7 * side);
          return new Sketch(side, side, grey(i == 9 ? 150 : 250)).draw(figure, BLACK, 3);
        });

    assertThat(trained.preparation().style()).isNotNull();
  }

  @Test
  void photosHaveNoStyleAndAreNeverCutOut() throws IOException {
    Trained trained =
        train(i ->
            new Sketch(40, 30, grey(128)).lit((x, y) -> 1 + 0.7 * Math.sin(i + x / 5 + y / 3)));

    Sketch drawing = new Sketch(300, 200, WHITE).draw(at(ZED, 80, 80, 60), BLACK, 6);

    assertThat(trained.preparation().style()).isNull();
    assertThat(trained.ask(drawing).use())
        .isEqualTo(new PictureUse(300, 200, false, false, null, null));
  }

  @Test
  @Tag("long")
  void theStyleOfMnistIsTheKnownOne() throws IOException {
    String where = System.getenv("TRAINYARD_MNIST_DIR");
    assumeTrue(where != null, "TRAINYARD_MNIST_DIR is not set");
    IdxFilePaths files =
        new IdxFilePaths(
            mnist(where, "train-images-idx3"),
            mnist(where, "train-labels-idx1"),
            mnist(where, "t10k-images-idx3"),
            mnist(where, "t10k-labels-idx1"),
            "");

    try (ParsedDataset dataset = IdxDatasetReader.read(files, folder, limits(), HoldOut.NONE)) {
      assertThat(StyleMeasurement.addTo(dataset, false).preparation())
          .isEqualTo(PicturePreparation.of(PicturePreparation.Fit.DRAWING).with(KnownStyles.MNIST));
    }
  }

  private static Path mnist(String folder, String name) {
    Path plain = Path.of(folder, name + "-ubyte");
    return plain.toFile().exists() ? plain : Path.of(plain + ".gz");
  }

  private static StagingLimits limits() {
    return new StagingLimits(1 << 28, () -> {});
  }

  /** Reads pictures of two classes in turn, and checks that a prediction changes none of them. */
  private Trained train(IntFunction<Sketch> picture) throws IOException {
    PictureArchiveBuilder archive = new PictureArchiveBuilder();
    List<Sketch> own = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      own.add(picture.apply(i));
      archive.add(
          (i < 6 || i > 9 ? "train/" : "test/") + (i % 2 == 0 ? "a/" : "b/") + i + ".png",
          own.get(i).png());
    }
    DatasetFile zip = DatasetFile.of(Files.write(folder.resolve("a.zip"), archive.zip()), "a.zip");
    Upload upload =
        new Upload(
            Upload.SentAs.ARCHIVE, zip, Optional.empty(), UploadOptions.NONE, folder, limits());
    try (ParsedDataset dataset = new PictureFolderReader().read(upload)) {
      Trained trained =
          new Trained(
              dataset.training().itemShape(),
              (PicturePreparation) Objects.requireNonNull(dataset.preparation()));
      assertThat(own)
          .map(sketch -> trained.ask(sketch).use())
          .noneMatch(use -> use.centred() || use.inverted());
      return trained;
    }
  }
}
