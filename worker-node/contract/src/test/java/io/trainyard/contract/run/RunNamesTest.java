package io.trainyard.contract.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.LabelKind;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RunNamesTest {
  @Test
  void countsTheRunsOfADatasetAndModelType() {
    Stream<String> names = Stream.of("mnist-cnn-9", "mnist-cnn-10", "mnist-mlp-70", "mnist-cnn-b");

    assertThat(RunNames.next("mnist", "cnn", names)).isEqualTo("mnist-cnn-11");
    assertThat(RunNames.next("mnist", "cnn", Stream.empty())).isEqualTo("mnist-cnn-1");
  }

  @Test
  void callsAModelOfBoxesADetector() {
    String name =
        RunNames.next(
            "fish",
            RunNames.kind(ModelType.MLP, true, LabelKind.BOXES),
            Stream.of("fish-detector-1"));

    assertThat(name).isEqualTo("fish-detector-2");
    assertThat(RunNames.isGenerated(name, ModelType.MLP)).isTrue();
  }

  @Test
  void numbersTheCopiesOfARun() {
    assertThat(RunNames.ofClone("baseline", Stream.of("baseline"))).isEqualTo("baseline-2");
    assertThat(RunNames.ofClone("baseline-2", Stream.of("baseline", "baseline-2")))
        .isEqualTo("baseline-3");
  }

  @Test
  void recognisesGeneratedNames() {
    assertThat(RunNames.isGenerated("mnist-cnn-20", ModelType.CNN)).isTrue();
    assertThat(RunNames.isGenerated("mnist-cnn-20", ModelType.MLP)).isFalse();
    assertThat(RunNames.isGenerated("baseline-20", ModelType.CNN)).isFalse();
  }

  @Test
  void staysWithinTheLimitOfNames() {
    assertThat(RunNames.next("x".repeat(80), "lstm", Stream.empty())).hasSizeLessThan(80);
  }
}
