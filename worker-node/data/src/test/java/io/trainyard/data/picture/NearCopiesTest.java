package io.trainyard.data.picture;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.split.Groups;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagedGroups;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NearCopiesTest extends PictureReaderFixture {
  private final Random random = new Random(1);
  private final PictureArchiveBuilder pictures = new PictureArchiveBuilder();

  /** The scene of a seed, mirrored, turned, zoomed and darkened at random. */
  private byte[] copyOf(int scene) {
    BufferedImage image = PictureArchiveBuilder.plain(32, 32, Color.GRAY);
    Graphics2D pen = image.createGraphics();
    pen.translate(16, 16);
    pen.rotate(random.nextInt(4) * Math.PI / 2 + random.nextDouble(-0.1, 0.1));
    pen.scale(random.nextBoolean() ? 1 : -1, random.nextDouble(0.95, 1.05));
    SplittableRandom shapes = new SplittableRandom(scene);
    boolean dark = random.nextBoolean();
    for (int i = 0; i < 60; i++) {
      Color colour = new Color(shapes.nextInt());
      pen.setColor(dark ? colour.darker() : colour);
      pen.fillOval(shapes.nextInt(-24, 12), shapes.nextInt(-24, 12), 12, 12);
    }
    pen.dispose();
    return PictureArchiveBuilder.encoded("bmp", image);
  }

  private void add(int count, IntFunction<String> name, IntUnaryOperator scene) {
    IntStream.range(0, count)
        .forEach(i -> pictures.add(name.apply(i) + ".bmp", copyOf(scene.applyAsInt(i))));
  }

  private record Outcome(int groups, List<String> warnings) {}

  private Outcome outcome(Map<String, String> options) throws IOException {
    try (ParsedDataset read = read(pictures, UploadOptions.of(options))) {
      Optional<StagedGroups> groups = read.arrangement().groups();
      return new Outcome(
          groups.isEmpty() ? (int) read.items() : Groups.count(groups.get().read()),
          read.arrangement().warnings().stream().map(DataWarning::sentence).toList());
    }
  }

  @Test
  void alteredCopiesStayTogetherUnlessTheSplitIsRandom() throws IOException {
    add(90, i -> (i < 45 ? "a/" : "b/") + i, i -> i / 3);
    Outcome found = outcome(Map.of());
    Outcome apart = outcome(Map.of("split", "random"));

    assertThat(found.groups()).isEqualTo(30);
    assertThat(found.warnings())
        .singleElement()
        .asString()
        .startsWith("60 of 90 items are near copies");
    assertThat(apart.groups()).isEqualTo(90);
    assertThat(apart.warnings()).singleElement().asString().contains("flatters");
  }

  @Test
  void theIndexOfALargeClassFindsNearlyAll() throws IOException {
    add(1120, i -> (i < 20 ? "a/" : "b/") + i, i -> i / 2);

    assertThat(outcome(Map.of()).groups()).isBetween(555, 580);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 12, 48})
  void differentPicturesAndClassesOfOneSceneHaveNoCopies(int ofScene) throws IOException {
    add(48, i -> "class" + i / 12 + "/" + i, i -> i / ofScene);

    assertThat(outcome(Map.of())).isEqualTo(new Outcome(48, List.of()));
  }

  @ParameterizedTest
  @CsvSource({
    "%d_jpg.rf.%032x, 8",
    "img%d_aug%d, 8",
    "fan.%d.s%d, 8",
    "%2$d/img%1$d_aug1, 24",
    "%2$d/photo%1$d, 24",
    "%d-august-%d, 24"
  })
  void namesTellCopiesThatLookDifferent(String name, int groups) throws IOException {
    add(24, i -> (i < 12 ? "a/" : "b/") + name.formatted(i / 3 % 4, i), i -> i);

    assertThat(outcome(Map.of()).groups()).isEqualTo(groups);
  }

  @Test
  void warnsOfCopiesInAGivenTestSet() throws IOException {
    add(60, i -> "train/" + (i % 2 == 0 ? "a/" : "b/") + i, i -> i);
    add(10, i -> "test/" + (i % 2 == 0 ? "a/" : "b/") + i, i -> 54 + i);

    assertThat(outcome(Map.of()).warnings())
        .singleElement()
        .asString()
        .startsWith("6 of 10 test items are near copies");
  }

  @Test
  void warnsIfAClassHasTooFewOriginalsToKeepTheirCopiesTogether() throws IOException {
    add(24, i -> (i < 12 ? "a/" : "b/") + "img" + i / 6 + "_aug" + i, i -> i);

    assertThat(outcome(Map.of()).warnings())
        .singleElement()
        .asString()
        .contains("20 of 24", "Too few differ");
  }
}
