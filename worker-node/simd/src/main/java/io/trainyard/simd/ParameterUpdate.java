package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.optimizer.GroupUpdate;
import io.trainyard.simd.optimizer.GroupUpdate.Numbers;
import io.trainyard.simd.optimizer.OptimizerStep;
import io.trainyard.simd.optimizer.OptimizerStep.Adam;
import io.trainyard.simd.optimizer.OptimizerStep.Group;
import java.nio.FloatBuffer;
import java.util.List;
import java.util.Objects;

/**
 * Applies one step of the optimizer to each piece of the gradient that it receives. Numbers in the
 * heap change in place. Vectors cannot reach others, so those are copied, which takes as long
 * again.
 */
public final class ParameterUpdate implements GradientReceiver {
  private static final int BLOCK = Workspace.UPDATE_BLOCK;

  private final FloatBuffer parameters;
  private final FloatBuffer state;
  private final boolean inHeap;
  private final boolean hasSquares;
  private final Group[] groups;
  private final GroupUpdate[] ofWeights;
  private final GroupUpdate[] ofBiases;

  public ParameterUpdate(FloatBuffer parameters, FloatBuffer state, OptimizerStep step, int items) {
    this.parameters = parameters;
    this.state = state;
    this.inHeap = isWholeArray(parameters) && isWholeArray(state);
    this.hasSquares = step.rule() instanceof Adam;
    this.groups = step.groups().toArray(Group[]::new);
    this.ofWeights = GroupUpdate.of(step, items, true);
    this.ofBiases = GroupUpdate.of(step, items, false);
  }

  /** The start of the values, or of one moment, of consecutive parameters. */
  @SuppressWarnings("ArrayRecordComponent")
  record Place(float[] numbers, int first) {}

  /** A group never divides the weights of a layer. Empty if the numbers are not in the heap. */
  List<Place> placesOfFirstGroup() {
    if (!inHeap) {
      return List.of();
    }
    Place values = new Place(parameters.array(), 0);
    Place means = new Place(state.array(), 0);
    return hasSquares
        ? List.of(values, means, new Place(state.array(), groups[0].end()))
        : List.of(values, means);
  }

  private static boolean isWholeArray(FloatBuffer numbers) {
    return numbers.hasArray() && numbers.arrayOffset() == 0;
  }

  @Override
  public void accept(int parameter, float[] gradient, int from, int length, boolean weights) {
    int group = 0;
    while (groups[group].end() <= parameter) {
      group++;
    }
    GroupUpdate formula = weights ? ofWeights[group] : ofBiases[group];
    // Adam's state has, group after group, all means of a group and then all its squares.
    int mean = hasSquares ? groups[group].first() + parameter : parameter;
    int square = groups[group].end() + parameter;
    int inPlace = inHeap ? length - length % LANES : 0;
    if (inPlace > 0) {
      // These arrays come from outside, and nodes do not check the bounds of vectors.
      Objects.checkFromIndexSize(from, inPlace, gradient.length);
      Objects.checkFromIndexSize(parameter, inPlace, parameters.limit());
      Objects.checkFromIndexSize(hasSquares ? square : mean, inPlace, state.limit());
      Numbers live = new Numbers(parameters.array(), parameter, state.array(), mean, square);
      formula.apply(gradient, from, live, inPlace);
    }
    for (int done = inPlace; done < length; done += BLOCK) {
      int block = Math.min(BLOCK, length - done);
      System.arraycopy(gradient, from + done, Workspace.ofThread().gradients, 0, block);
      updateCopy(formula, parameter + done, mean + done, square + done, block);
    }
  }

  private void updateCopy(GroupUpdate formula, int value, int mean, int square, int length) {
    Workspace workspace = Workspace.ofThread();
    Numbers copy = workspace.updated;
    parameters.get(value, copy.values(), 0, length);
    state.get(mean, copy.state(), 0, length);
    if (hasSquares) {
      state.get(square, copy.state(), BLOCK, length);
    }
    formula.apply(workspace.gradients, 0, copy, length);
    parameters.put(value, copy.values(), 0, length);
    state.put(mean, copy.state(), 0, length);
    if (hasSquares) {
      state.put(square, copy.state(), BLOCK, length);
    }
  }
}
