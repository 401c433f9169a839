package io.trainyard.contract.internal.layers;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.TrainyardException;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Seeded property-based tests of {@link LayerText}. */
class RandomLayerTextTest {
  private static final int TEXTS = 1000;
  private static final List<String> PARTS =
      List.of(
          ("conv|dense|maxpool|dropout|relu|whiten|residual|residual(|lenet-5|softmax|activation"
                  + "|size|stride|padding|same|2d|0|2|3x3|0.5|.|-|99999999999|(|)|,|;|=|'|{0}"
                  + "|\n| |\u00a0|\0|٣|İ|\ud83d")
              .split("\\|", -1));

  private final SplittableRandom random = new SplittableRandom(1);

  @Test
  void writtenLayersAreReadAsTheSame() {
    for (int i = 0; i < TEXTS; i++) {
      List<LayerSpec> layers = layers(true);
      String text = LayerText.of(layers);

      assertThat(LayerText.parse(text)).isEqualTo(layers);
      assertThat(LayerText.parse(text.replace(",", ""))).isEqualTo(layers);
    }
  }

  @Test
  void invisibleCharactersAndOtherSpacesChangeNothing() {
    List<String> invisible = List.of("\ufeff", "\u200b", "\u200d", "\u2060", "\u00ad", "\u202a");
    for (int i = 0; i < TEXTS; i++) {
      List<LayerSpec> layers = layers(true);
      String space = oneOf(List.of("\u00a0", "\u2009", "\u202f", "\u3000", "\t"));
      StringBuilder text = new StringBuilder(LayerText.of(layers).replace(" ", space));
      text.insert(random.nextInt(text.length() + 1), oneOf(invisible));

      assertThat(LayerText.parse(text.toString())).isEqualTo(layers);
    }
  }

  @Test
  void mangledTextGivesLayersOrAFault() {
    checkAll(Stream.generate(this::mangled));
  }

  @Test
  void randomWordsGiveLayersOrAFault() {
    checkAll(
        Stream.generate(
            () -> Stream.generate(this::part).limit(upTo(4)).collect(Collectors.joining(" "))));
  }

  private static void checkAll(Stream<String> texts) {
    assertThat(texts.limit(3 * TEXTS).map(RandomLayerTextTest::isAccepted).distinct())
        .containsExactlyInAnyOrder(true, false);
  }

  private static boolean isAccepted(String text) {
    List<LayerSpec> layers;
    try {
      layers = LayerText.parse(text);
    } catch (TrainyardException e) {
      assertThat(
              LayerFault.layerOf(Objects.requireNonNull(e.problem().codedReason())).orElseThrow())
          .as(text)
          .isBetween(1, LayerText.MAX_LAYERS + 1);
      return false;
    }
    assertThat(LayerText.parse(LayerText.canonical(layers))).as(text).isEqualTo(layers);
    return true;
  }

  private String mangled() {
    StringBuilder text = new StringBuilder(LayerText.of(layers(true)));
    int at = random.nextInt(text.length());
    return text.replace(at, at + random.nextInt(4), random.nextBoolean() ? part() : "").toString();
  }

  private String part() {
    return oneOf(PARTS);
  }

  private <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  private List<LayerSpec> layers(boolean withBlocks) {
    return Stream.generate(() -> layer(withBlocks)).limit(upTo(6)).toList();
  }

  private LayerSpec layer(boolean withBlocks) {
    int size = upTo(LayerWords.MAX_SIZE);
    int stride = upTo(random.nextBoolean() ? 2 : LayerWords.MAX_SIZE);
    return switch (random.nextInt(withBlocks ? 11 : 10)) {
      case 0 -> new LayerSpec.Dense(upTo(LayerWords.MAX_UNITS));
      case 1 -> new LayerSpec.Lstm(upTo(LayerWords.MAX_UNITS));
      case 2 ->
          new LayerSpec.Conv(upTo(LayerWords.MAX_FILTERS), size, stride, random.nextInt(size));
      case 3 -> new LayerSpec.Pool(random.nextBoolean(), size, stride);
      case 4 -> new LayerSpec.GlobalPool(random.nextBoolean());
      case 5 -> new LayerSpec.BatchNorm();
      case 6 -> new LayerSpec.Dropout(random.nextDouble(LayerWords.MAX_DROPOUT));
      case 7 -> oneOf(List.of(LayerSpec.Activation.values()));
      case 8 -> new LayerSpec.Whiten(upTo(LayerSpec.Whiten.SIZE));
      case 9 -> new LayerSpec.Flatten();
      default -> new LayerSpec.Residual(layers(false));
    };
  }

  private int upTo(int max) {
    return random.nextInt(1, max + 1);
  }
}
