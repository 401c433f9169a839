package io.trainyard.engine.targets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Offset.offset;

import io.trainyard.data.item.Batch;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClassificationEvaluatorTest {
  @Test
  void countsCorrectAndWrongPredictions() {
    Batch batch = new Batch(3, new int[] {0});
    for (int label : new int[] {0, 1, 1}) {
      batch.add(new byte[1]);
      batch.labels()[batch.items() - 1] = label;
    }
    ClassificationEvaluator results = new ClassificationEvaluator(new ClassificationTarget(2, 0));

    results.add(batch, new float[] {0.8f, 0.2f, 0.5f, 0.5f, 0f, 1f});
    EvaluationResult score = results.result();

    assertThat(score.items()).isEqualTo(3);
    assertThat(score.score().value()).isCloseTo(2 / 3.0, offset(1e-9));
    assertThat(score.confusion()).isEqualTo(List.of(List.of(1, 0), List.of(1, 1)));
    assertThat(score.loss()).isCloseTo(-(Math.log(0.8) + Math.log(0.5)) / 3, offset(1e-6));
  }

  @Test
  void keepsTheLossFiniteForAConfidentWrongPrediction() {
    Batch batch = new Batch(1, new int[] {0});
    batch.add(new byte[1]);
    ClassificationEvaluator results = new ClassificationEvaluator(new ClassificationTarget(2, 0));

    results.add(batch, new float[] {0f, 1f});

    assertThat(results.result().loss()).isFinite().isGreaterThan(20);
  }
}
