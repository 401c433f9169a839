package io.trainyard.node.dataset;

import static io.trainyard.contract.error.ErrorCode.INVALID_DATASET;
import static io.trainyard.contract.error.ErrorCode.INVALID_REQUEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.Addition;
import io.trainyard.contract.dataset.Correction;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.VersionChanges;
import io.trainyard.data.item.Split;
import io.trainyard.node.dataset.stored.StoredItems;
import io.trainyard.system.sound.PlainWav;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

/** Versions of pictures, texts, sounds and recordings. */
class FileVersionsTest extends VersionsFixture {
  private static byte[] picture(int seed) {
    BufferedImage image = new BufferedImage(40 + seed % 3, 30, BufferedImage.TYPE_INT_RGB);
    image.setRGB(0, 0, 40, 30, new Random(seed).ints(1200).toArray(), 0, 40);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      ImageIO.write(image, "png", bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static byte[] sound(int seed, int samples) {
    Random random = new Random(seed);
    float[] noise = new float[samples];
    IntStream.range(0, samples).forEach(i -> noise[i] = random.nextFloat() - 0.5f);
    return PlainWav.of(noise);
  }

  /** Both classes have the files 0 to 14, and only glass has 15. */
  private StoredItems storeFiles(String ending, IntFunction<byte[]> content) throws IOException {
    Map<String, byte[]> files = new HashMap<>();
    IntStream.rangeClosed(0, 30)
        .forEach(
            i -> files.put((i % 2 == 0 ? "glass/" : "paper/") + i / 2 + ending, content.apply(i)));
    return store(zip(files), Map.of());
  }

  private static Correction label(String file, String label) {
    return new Correction(null, null, file, null, null, label);
  }

  @Test
  void findsAPictureByItsPathOrAUniqueName() throws IOException {
    storeFiles(".png", FileVersionsTest::picture);

    StoredItems second =
        change(
            correct(
                label("glass\\1.png", "paper"),
                label("15.png", "paper"),
                label("/home/me/trash/paper/2.png", "glass")));

    assertThat(labels(second))
        .containsEntry("glass/1.png", "paper")
        .containsEntry("glass/15.png", "paper")
        .containsEntry("paper/2.png", "glass")
        .containsEntry("glass/11.png", "glass");
    assertRefused(
        INVALID_REQUEST, "2 items are from 3.png", () -> change(correct(label("3.png", "paper"))));
    assertRefused(
        INVALID_REQUEST,
        "no item from metal/3.png",
        () -> change(correct(label("metal/3.png", "paper"))));
  }

  @Test
  void addsPicturesAndKnowsThoseThatItHas() throws IOException {
    storeFiles(".png", FileVersionsTest::picture);

    StoredItems second =
        change(
            add(part(0, null, "paper"), part(1, "b.png", "metal"), part(2, null, "glass")),
            file("a.png", picture(40)),
            file("metal/b.png", picture(41)),
            file("again.png", picture(4)));

    assertThat(changes()).isEqualTo(new VersionChanges(0, 0, 0, 2, 1, Map.of(), null));
    assertThat(labels(second))
        .containsEntry("a.png", "paper")
        .containsEntry("metal/b.png", "metal");
    assertThat(second.history().slotAt(second.history().positionOf(32)))
        .as("metal has the first turn")
        .isZero();
    assertRefused(
        INVALID_DATASET,
        "has these items already",
        () -> change(add(part(0, null, "glass")), file("a.png", picture(40))));
    assertRefused(
        INVALID_DATASET,
        "bad.png cannot be added",
        () -> change(add(part(0, null, "glass")), text("bad.png", "no picture")));
    assertRefused(
        INVALID_REQUEST, "Give a label for c.png", () -> change(add(), file("c.png", picture(42))));
  }

  @Test
  void addsTextsAsFilesAndAsRows() throws IOException {
    IntFunction<String> sentence =
        i -> "This is the text with the number " + i + " and a few more words.";
    StoredItems first = storeFiles(".txt", i -> sentence.apply(i).getBytes(StandardCharsets.UTF_8));
    String column = Objects.requireNonNull(first.manifest().preparation()).texts().get(0).name();

    StoredItems second =
        change(
            add(part(0, "n.txt", "paper"), part(1, null, "glass"), part(2, "1", "glass")),
            text("n.txt", "Something, new"),
            text("old.txt", sentence.apply(2)),
            text("m.csv", column + "\nA row of a table\n"));

    assertThat(labels(second))
        .hasSize(33)
        .containsEntry("n.txt", "paper")
        .containsEntry("m.csv2", "glass");
  }

  @Test
  void keepsTheWindowsOfASoundTogether() throws IOException {
    storeFiles(".wav", i -> sound(i, 8000));

    StoredItems second =
        change(
            add(part(0, null, "paper"), part(1, null, "glass")),
            file("long.wav", sound(50, 24_000)),
            file("old.wav", sound(2, 8000)));
    assertThat(changes().copies()).isEqualTo(1);
    int windows = changes().added();
    change(correct(label("long.wav", "glass")));

    assertThat(changes().corrected()).isEqualTo(windows).isGreaterThan(1);
    assertThat(
            IntStream.range(31, 31 + windows)
                .map(id -> second.groups().groupOf(Split.TRAINING, second.history().positionOf(id)))
                .distinct())
        .hasSize(1);
  }

  @Test
  void addsRecordingsAsFilesAndAsValues() throws IOException {
    IntFunction<String> recording =
        i ->
            new Random(i)
                .doubles(50)
                .mapToObj(value -> value + "," + value * value)
                .collect(Collectors.joining("\n", "ax,ay\n", "\n"));
    StoredItems first =
        storeFiles(".csv", i -> recording.apply(i).getBytes(StandardCharsets.UTF_8));
    List<Double> values = new Random(7).doubles(40).boxed().toList();

    StoredItems second =
        change(
            add(
                part(0, null, "paper"),
                part(1, null, "glass"),
                new Addition(null, null, null, List.of(values, values), "glass")),
            text("new.csv", recording.apply(60)),
            text("old.csv", recording.apply(2)));

    assertThat(first.manifest().preparation()).isInstanceOf(SeriesPreparation.class);
    assertThat(changes()).isEqualTo(new VersionChanges(0, 0, 0, 2, 1, Map.of(), null));
    assertThat(labels(second)).containsEntry("new.csv", "paper");
    assertThat(labels(change(correct(label("paper/3.csv", "glass")))))
        .containsEntry("paper/3.csv", "glass");
  }
}
