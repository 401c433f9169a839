package io.trainyard.desktop.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.Problem;
import io.trainyard.contract.internal.layers.LayerFault;
import io.trainyard.contract.internal.layers.LayerPreset;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterType;
import io.trainyard.contract.run.HyperparameterType.Choice;
import io.trainyard.contract.run.HyperparameterType.DecimalNumber;
import io.trainyard.contract.run.HyperparameterType.WholeNumber;
import io.trainyard.contract.run.HyperparameterType.WholeNumbers;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HyperparameterTextsTest {
  private final HyperparameterTexts german =
      new HyperparameterTexts(new Translations(Language.GERMAN));

  @Test
  void wordsValuesInTheLanguageOfTheWindow() {
    assertThat(german.value(0.0001)).isEqualTo("0,0001");
    assertThat(german.value(List.of(512, 256))).isEqualTo("512, 256");
    assertThat(german.value(true)).isEqualTo("an");
    assertThat(german.label(HyperparameterCatalog.LEARNING_RATE)).isEqualTo("Lernrate");
  }

  @Test
  void describesTheAllowedValues() {
    assertThat(german.allowed(HyperparameterCatalog.DROPOUT.type()))
        .isEqualTo("eine Zahl von 0 bis 0,9");
    assertThat(german.allowed(HyperparameterCatalog.LEARNING_RATE.type()))
        .isEqualTo("eine Zahl über 0 und höchstens 10");
    assertThat(german.allowed(HyperparameterCatalog.UNITS.type()))
        .isEqualTo("1 bis 8 ganze Zahlen von 1 bis 4.096");
    assertThat(german.allowed(HyperparameterCatalog.OPTIMIZER.type()))
        .isEqualTo("eines von adam, adamw, sgd, muon");
  }

  @Test
  void hasAShortHintForEachLineOfTheForm() {
    assertThat(HyperparameterCatalog.additional())
        .filteredOn(setting -> setting != HyperparameterCatalog.LAYERS)
        .map(german::hint)
        .allMatch(hint -> hint.length() <= 60 && !hint.contains("hint."));
  }

  @Test
  void shortensOnlyLongLayers() {
    assertThat(HyperparameterTexts.brief("lenet-5")).isEqualTo("lenet-5");
    assertThat(HyperparameterTexts.brief(LayerPreset.RESNET_8.text()))
        .hasSizeLessThan(50)
        .startsWith("conv 16")
        .endsWith("globalavgpool");
  }

  @Test
  void wordsAFaultOfALayerInTheLanguageOfTheWindow() {
    Problem refusal = LayerFault.MUST_BE_FIRST.at(3, "whiten").problem();

    assertThat(FailureMessage.happened(german.texts(), refusal))
        .isEqualTo("Schicht 3, „whiten“, muss die erste Schicht sein.");
  }

  @ParameterizedTest
  @EnumSource
  void readsEveryValueThatItWrites(Language language) {
    HyperparameterTexts texts = new HyperparameterTexts(new Translations(language));
    Random random = new Random(17);
    for (HyperparameterDefinition<?> definition : HyperparameterCatalog.all()) {
      for (int i = 0; i < 200; i++) {
        Object value = randomValue(definition.type(), random);
        String typed = value instanceof Boolean ? value.toString() : texts.value(value);
        assertThat(HyperparameterTexts.parse(definition, typed).map(Object.class::cast))
            .contains(value);
      }
    }
  }

  private static Object randomValue(HyperparameterType<?> type, Random random) {
    return switch (type) {
      case WholeNumber whole -> random.longs(1, whole.min(), whole.max()).sum();
      case DecimalNumber number ->
          number.max() * (1 - random.nextDouble()) * Math.pow(10, -random.nextInt(9));
      case WholeNumbers several -> {
        int count = 1 + random.nextInt(several.mostNumbers());
        yield IntStream.range(0, count).mapToObj(i -> 1 + random.nextInt(several.max())).toList();
      }
      case Choice choice -> choice.options().get(random.nextInt(choice.options().size()));
      case HyperparameterType.Time _ ->
          TimeText.ofSeconds(1 + random.nextInt(100_000)).orElseThrow();
      default ->
          type instanceof HyperparameterType.Layers
              ? "dense " + (1 + random.nextInt(100)) + ", relu"
              : random.nextBoolean();
    };
  }
}
