package io.trainyard.engine.train.merging;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.simd.optimizer.OptimizerStep.Group;
import java.nio.FloatBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AveragedStateTest {
  /** Parameters 1, 4 and 5 are not trained. */
  private static final List<Group> GROUPS = List.of(new Group(1, 3, 1, 1), new Group(5, 6, 1, 3));

  private final AveragedState adam = stateWith(12, 13, 22, 23, 16, 26);

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 6, 12})
  void hasTheFirstMomentsOfAllGroupsInBlocksOfAnySize(int blockSize) {
    assertThat(read(adam, blockSize)).containsExactly(1, 2, 3, 4, 5, 6, 0, 12, 13, 0, 0, 16);
  }

  @Test
  void hasTheVelocitiesOfSgd() {
    assertThat(read(stateWith(12, 13, 16), 4))
        .containsExactly(1, 2, 3, 4, 5, 6, 0, 12, 13, 0, 0, 16);
  }

  @Test
  void writingLeavesTheSecondMoments() {
    adam.put(4, new float[] {-5, -6, 0, -12, -13, 0, 0, -16}, 8);

    assertThat(adam.state().parameters().toArray()).containsExactly(1, 2, 3, 4, -5, -6);
    assertThat(adam.state().optimizerState().toArray()).containsExactly(-12, -13, 22, 23, -16, 26);
  }

  @Test
  void theOuterRateScalesOnlyTheChangeOfTrainedParameters() {
    FloatArray before = FloatArray.of(new float[] {0, 1, 5, 0, 0, 6});

    adam.scaleChangeSince(new NetworkState(before, FloatArray.of(new float[6]), 1, 0), 1.5f);

    assertThat(adam.state().parameters().toArray()).containsExactly(1, 2.5f, 2, 4, 5, 6);
    assertThat(adam.state().optimizerState().toArray()).containsExactly(12, 13, 22, 23, 16, 26);
  }

  private static AveragedState stateWith(float... moments) {
    FloatArray parameters = FloatArray.of(new float[] {1, 2, 3, 4, 5, 6});
    return new AveragedState(new NetworkState(parameters, FloatArray.of(moments), 1, 0), GROUPS);
  }

  private static float[] read(AveragedState averaged, int blockSize) {
    FloatBuffer all = FloatBuffer.allocate(AveragedState.length(averaged.state()));
    float[] block = new float[blockSize];
    while (all.hasRemaining()) {
      averaged.get(all.position(), block, blockSize);
      all.put(block);
    }
    return all.array();
  }
}
