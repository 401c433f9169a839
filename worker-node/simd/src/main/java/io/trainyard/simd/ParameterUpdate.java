package io.trainyard.simd;

import static io.trainyard.simd.VectorWidth.LANES;

import io.trainyard.simd.optimizer.Adam;
import io.trainyard.simd.optimizer.OptimizerStep;
import io.trainyard.simd.optimizer.OptimizerStep.Group;
import io.trainyard.simd.optimizer.ParameterArrays;
import io.trainyard.simd.optimizer.StepFactors;
import io.trainyard.simd.optimizer.UpdateRule;
import java.nio.FloatBuffer;
import java.util.List;
import java.util.Objects;

/**
 * Applies one optimizer step to each piece of the gradient that it receives. The formulas are in
 * the {@link UpdateRule}s. Parameters in the heap change in place. Vectors cannot reach native
 * memory, so parameters there are copied in and out, which doubles the time.
 */
public final class ParameterUpdate implements GradientReceiver {
  private static final int BLOCK = Workspace.UPDATE_BLOCK;

  private final FloatBuffer parameters;
  private final FloatBuffer optimizerState;
  private final UpdateRule rule;
  private final boolean inHeap;
  private final boolean hasSecondMoment;
  private final Group[] groups;
  private final StepFactors[] factorsWithDecay;
  private final StepFactors[] factorsWithoutDecay;

  public ParameterUpdate(
      FloatBuffer parameters, FloatBuffer optimizerState, OptimizerStep step, int batchSize) {
    this.parameters = parameters;
    this.optimizerState = optimizerState;
    this.rule = step.rule();
    this.inHeap = isWholeArray(parameters) && isWholeArray(optimizerState);
    this.hasSecondMoment = rule instanceof Adam;
    this.groups = step.groups().toArray(Group[]::new);
    this.factorsWithDecay = StepFactors.forEachGroup(step, batchSize, true);
    this.factorsWithoutDecay = StepFactors.forEachGroup(step, batchSize, false);
  }

  /** The start of the values, or of one moment, of consecutive parameters. */
  @SuppressWarnings("ArrayRecordComponent")
  record Region(float[] array, int offset) {}

  /**
   * Returns where the values and each moment of the first group begin, or nothing if they are not
   * in the heap. That group contains all weights of the first layer.
   */
  List<Region> firstGroupRegions() {
    if (!inHeap) {
      return List.of();
    }
    Region values = new Region(parameters.array(), 0);
    Region firstMoments = new Region(optimizerState.array(), 0);
    return hasSecondMoment
        ? List.of(values, firstMoments, new Region(optimizerState.array(), groups[0].end()))
        : List.of(values, firstMoments);
  }

  private static boolean isWholeArray(FloatBuffer buffer) {
    return buffer.hasArray() && buffer.arrayOffset() == 0;
  }

  @Override
  public void accept(int offset, float[] gradient, int from, int length, boolean decays) {
    int group = 0;
    while (groups[group].end() <= offset) {
      group++;
    }
    StepFactors factors = decays ? factorsWithDecay[group] : factorsWithoutDecay[group];
    int firstMoment = groups[group].firstMomentOf(offset, hasSecondMoment ? 2 : 1);
    int secondMoment = firstMoment + groups[group].size();
    int inPlace = inHeap ? length - length % LANES : 0;
    if (inPlace > 0) {
      // These arrays come from outside, and in production the JVM does not check vector bounds.
      Objects.checkFromIndexSize(from, inPlace, gradient.length);
      Objects.checkFromIndexSize(offset, inPlace, parameters.limit());
      Objects.checkFromIndexSize(
          hasSecondMoment ? secondMoment : firstMoment, inPlace, optimizerState.limit());
      ParameterArrays live =
          new ParameterArrays(
              parameters.array(), offset, optimizerState.array(), firstMoment, secondMoment);
      rule.update(factors, gradient, from, live, inPlace);
    }
    for (int done = inPlace; done < length; done += BLOCK) {
      int block = Math.min(BLOCK, length - done);
      System.arraycopy(gradient, from + done, Workspace.current().gradientBlock, 0, block);
      updateCopy(factors, offset + done, firstMoment + done, secondMoment + done, block);
    }
  }

  private void updateCopy(
      StepFactors factors, int offset, int firstMoment, int secondMoment, int length) {
    Workspace workspace = Workspace.current();
    ParameterArrays copy = workspace.updateBlock;
    parameters.get(offset, copy.values, 0, length);
    optimizerState.get(firstMoment, copy.state, 0, length);
    if (hasSecondMoment) {
      optimizerState.get(secondMoment, copy.state, BLOCK, length);
    }
    rule.update(factors, workspace.gradientBlock, 0, copy, length);
    parameters.put(offset, copy.values, 0, length);
    optimizerState.put(firstMoment, copy.state, 0, length);
    if (hasSecondMoment) {
      optimizerState.put(secondMoment, copy.state, BLOCK, length);
    }
  }
}
