package io.trainyard.contract.internal.layers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.layers.LayerSpec.Activation;
import io.trainyard.contract.run.HyperparameterCatalog;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class LayerTextTest {
  @Test
  void readsLayersWithTheirDefaults() {
    assertThat(
            LayerText.parse(
                "conv 6 5x5, tanh, avgpool, residual(conv 16 stride 2, batchnorm), dense 120 relu"))
        .containsExactly(
            new LayerSpec.Conv(6, 5, 1, 2),
            Activation.TANH,
            new LayerSpec.Pool(false, 2, 2),
            new LayerSpec.Residual(
                List.of(new LayerSpec.Conv(16, 3, 2, 1), new LayerSpec.BatchNorm())),
            new LayerSpec.Dense(120),
            Activation.RELU);
  }

  @Test
  void writesEachExampleAsItIs() {
    assertThat(LayerWords.EXAMPLES)
        .allSatisfy(text -> assertThat(LayerText.of(LayerText.parse(text))).isEqualTo(text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Linear 64; ReLU;                           | dense 64, relu
          conv 32 relu maxpool dense 10 dropout .5   | conv 32, relu, maxpool 2, dense 10, dropout 0.5
          dense(128), ReLU(), Dropout (0.25)         | dense 128, relu, dropout 0.25
          Conv2D(32, 5, activation='relu')           | conv 32 5x5, relu
          Dense(8, activation="linear")              | dense 8
          conv 8 kernel_size=5 padding=same strides=2 | conv 8 5x5 stride 2
          conv 8 3×3 stride 1 padding valid          | conv 8 padding 0
          MaxPooling2D(pool_size=3, strides=2)       | maxpool 3 stride 2
          max pool 2, batch_norm, global-avg-pool    | maxpool 2, batchnorm, globalavgpool
          BatchNormalization, GlobalAveragePooling2D | batchnorm, globalavgpool
          relu Residual (dense(4), relu) tanh        | relu, residual(dense 4, relu), tanh
          dropout 0.30000000000000004                | dropout 0.30000000000000004
          LeNet 5                                    | lenet-5
          ResNet8                                    | resnet-8
          """)
  void readsOtherSpellings(String typed, String stored) {
    assertThat(LayerText.canonical(LayerText.parse(typed))).isEqualTo(stored);
  }

  @Test
  void readsLinesThatWerePastedFromAPage() {
    assertThat(
            LayerText.of(LayerText.parse("\u00a0dense\u00a04\u00a0\r\nresidual\n (\n\trelu\n )\n")))
        .isEqualTo("dense 4, residual(relu)");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\ufeffconv 8 5x5\r\nrelu\r\nglobal-avg-pool\r\n",
        "co\u00adnv\u202f8\u20095\u200bx5,\u2060 relu\u200e, global\u2011avg\u2013pool",
        "“conv 8 5 × 5, relu, globalavgpool”",
        "Conv2D(8, 5\u2716\ufe0f5, padding=„same“, activation=‘relu’)\u2028globalavgpool",
        "ｃｏｎｖ\u3000８ 5\u04455，relu、globalavgpool",
        "`conv 8 5*5; relu; globalavgpool`"
      })
  void readsPastedTextAsIfItWereTyped(String pasted) {
    assertThat(HyperparameterCatalog.LAYERS.fromText(pasted))
        .isEqualTo("conv 8 5x5, relu, globalavgpool");
  }

  @Test
  void readsPastedNamesAndSizes() {
    assertThat(Stream.of("\ufeffauto\r\n", "«ResNet\u20118»", "\ufb02atten"))
        .map(HyperparameterCatalog.LAYERS::fromText)
        .containsExactly("auto", "resnet-8", "flatten");
    assertThat(HyperparameterCatalog.UNITS.fromText("\ufeff64,\u00a032")).containsExactly(64, 32);
  }

  @Test
  void namesALookAlikeAndTheOddSizes() {
    assertThat(refusalOf("r\u0435lu").sentence()).contains("the character U+0435");
    assertThat(refusalOf("conv 8 4x4 padding same").sentence()).contains("even", "3x3 or 5x5");
  }

  /** Stored runs have only the name. */
  @Test
  void thePresetsNeverChange() {
    assertThat(Stream.of("lenet-5", "resnet-8", "convnet-small", "convnet-large"))
        .map(name -> LayerText.of(LayerText.parse(name)))
        .containsExactly(
            "conv 6 5x5, tanh, avgpool 2, conv 16 5x5 padding 0, tanh, avgpool 2,"
                + " dense 120, tanh, dense 84, tanh",
            "conv 16, batchnorm, relu,"
                + " residual(conv 16, batchnorm, relu, conv 16, batchnorm), relu,"
                + " residual(conv 32 stride 2, batchnorm, relu, conv 32, batchnorm), relu,"
                + " residual(conv 64 stride 2, batchnorm, relu, conv 64, batchnorm), relu,"
                + " globalavgpool",
            "whiten, relu, conv 24, maxpool 2, batchnorm, relu, conv 24, batchnorm, relu,"
                + " conv 64, maxpool 2, batchnorm, relu, conv 64, batchnorm, relu,"
                + " conv 64, maxpool 2, batchnorm, relu, conv 64, batchnorm, relu, globalmaxpool",
            "whiten, relu, conv 32, maxpool 2, batchnorm, relu, conv 32, batchnorm, relu,"
                + " conv 96, maxpool 2, batchnorm, relu, conv 96, batchnorm, relu,"
                + " conv 128, maxpool 2, batchnorm, relu, conv 128, batchnorm, relu, globalmaxpool");
  }

  @ParameterizedTest
  @EnumSource
  void storesThePresetsByName(LayerPreset preset) {
    assertThat(LayerText.canonical(LayerText.parse(preset.text()))).isEqualTo(preset.key());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ' , '                               | UNKNOWN      | 1
          dense 8 relu, gru 8                 | UNKNOWN      | 3
          lenet-5, swish                      | UNKNOWN      | 11
          relu, residual(relu, tanh), repeat 2 | UNKNOWN     | 5
          dense                               | UNREADABLE   | 1
          relu, dense 8 swish                 | UNREADABLE   | 2
          relu dense many                     | UNREADABLE   | 2
          Linear(784, 128)                    | UNREADABLE   | 1
          Conv2d(1, 6, 5)                     | UNREADABLE   | 1
          conv 8 3x5                          | UNREADABLE   | 1
          conv 8 size relu                    | UNREADABLE   | 1
          conv 8 4x4 padding same             | EVEN_SAME    | 1
          relu, Conv2D(8, 2, padding="same")  | EVEN_SAME    | 2
          relu, \u0441onv 8                   | CHARACTER    | 2
          dense 3²                            | CHARACTER    | 1
          größe 8                             | UNKNOWN      | 1
          dense 99999999999                   | UNREADABLE   | 1
          dense 0                             | OUT_OF_RANGE | 1
          relu, residual(relu, conv 513)      | OUT_OF_RANGE | 4
          conv 8 relu maxpool 12              | OUT_OF_RANGE | 3
          conv 8 padding 3                    | OUT_OF_RANGE | 1
          dropout 50                          | OUT_OF_RANGE | 1
          relu, residual()                    | BLOCK        | 2
          relu, residual(relu, tanh           | BLOCK        | 2
          relu, residual conv 8               | BLOCK        | 2
          residual(relu, residual(relu))      | BLOCK        | 3
          residual(relu, lenet-5)             | BLOCK        | 1
          relu, tanh)                         | BLOCK        | 2
          dense 64 relu, dense 10 softmax     | OUTPUT       | 4
          """)
  void namesTheLayerThatIsWrong(String text, LayerFault fault, int number) {
    CodedReason reason = refusalOf(text);

    assertThat(reason.code()).isEqualTo(fault.code());
    assertThat(LayerFault.layerOf(reason)).hasValue(number);
  }

  @Test
  void countsABlockAndItsLayersTowardsTheLimit() {
    String most = "residual(" + "relu,".repeat(LayerText.MAX_LAYERS - 1) + ")";

    assertThat(LayerText.parse(most)).hasSize(1);
    assertThat(refusalOf(most + ", tanh"))
        .isEqualTo(new CodedReason(LayerFault.TOO_MANY.code(), List.of(201, "tanh", 200)));
  }

  @ParameterizedTest
  @EnumSource
  void eachFaultHasASentenceThatNamesItsLayer(LayerFault fault) {
    assertThat(fault.at(7, "conv 8", 1, 2, 3, 4))
        .hasMessageStartingWith("Layer 7, \"conv 8\", ")
        .hasMessageNotContaining("{");
  }

  /** A parser that takes quadratic time would not end, and a recursive one would overflow. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "a",
        " ",
        ",",
        "(",
        "1",
        "1 ",
        "\u200b",
        "a(",
        "relu,",
        "relu ",
        "residual",
        "residual ",
        "residual(",
        "resnet-8,"
      })
  void refusesAMegabyteInAShortSentence(String part) {
    assertThat(refusalOf(part.repeat((1 << 20) / part.length())).sentence()).hasSizeLessThan(1000);
  }

  private static CodedReason refusalOf(String text) {
    TrainyardException refusal =
        catchThrowableOfType(TrainyardException.class, () -> LayerText.parse(text));
    assertThat(refusal).as("the refusal").isNotNull();
    return Objects.requireNonNull(refusal.problem().codedReason());
  }
}
