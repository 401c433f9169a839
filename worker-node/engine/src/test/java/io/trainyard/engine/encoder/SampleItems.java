package io.trainyard.engine.encoder;

import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.model.TestModels;
import io.trainyard.system.sound.PlainWav;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Pictures and texts for tests of encoders. */
public final class SampleItems {
  /** The texts include the cases in which tokenizers and programs tend to differ. */
  public static final List<String> TEXTS =
      List.of(
          "The delivery was late, and nobody answered my e-mails.",
          "",
          "ok",
          "Größe 42 paßt nicht – schade! ΟΔΟΣ İstanbul ½ x_y",
          "这个产品非常好。 बहुत अच्छा 😀 𝒜𝒷𝒸𝒹𝑒",
          "WIN £1000!!! call 0800-123\tnow\nor never",
          "a very long text that goes on and on ".repeat(60).strip());

  private SampleItems() {}

  /** Waves with a little noise, which differ between the colours. */
  public static byte[] picture(ItemShape shape, int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    byte[] pixels = new byte[shape.size()];
    int channels = shape.pictureChannels();
    for (int i = 0; i < pixels.length; i++) {
      int row = i / channels / shape.length(1);
      int column = i / channels % shape.length(1);
      double wave =
          Math.sin(column / (3.0 + seed) + i % channels) * Math.cos(row * row / 900.0 + seed);
      pixels[i] = (byte) (int) (118 + 110 * wave + random.nextInt(20));
    }
    return pixels;
  }

  public static ItemContent pictureItem(ItemShape shape, int seed) {
    return ItemContent.of(TestModels.numbers(picture(shape, seed)));
  }

  /** A table with nothing but columns of texts. */
  public static TablePreparation table(int texts) {
    List<TextColumn> columns =
        IntStream.range(0, texts)
            .mapToObj(i -> new TextColumn("text " + i, "", true, 4096, 80))
            .toList();
    return new TablePreparation(List.of(), List.of(), true, null, null, columns, null, null, null);
  }

  /** A row of {@link #table}, whose numbers are 0. */
  public static ItemContent row(String... texts) {
    return new ItemContent(new float[texts.length], List.of(texts));
  }

  /** A quiet rising tone in noise, followed by zeros. */
  public static float[] clip(int sounding, int samples, int seed) {
    Random random = new Random(seed);
    float[] clip = new float[samples];
    for (int i = 0; i < sounding; i++) {
      double tone = Math.sin(0.05 * (1 + seed) * i * (1 + i / 40_000.0));
      clip[i] = (float) (0.2 * tone + 0.01 * random.nextGaussian());
    }
    return PlainWav.samples(PlainWav.of(clip));
  }
}
