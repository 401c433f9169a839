package io.trainyard.engine.dl4j;

import io.trainyard.simd.optimizer.Muon;
import io.trainyard.simd.optimizer.OptimizerStep;
import io.trainyard.simd.optimizer.ParameterTensor;
import io.trainyard.simd.optimizer.WholeGradientUpdate;
import java.util.List;
import java.util.Objects;
import org.deeplearning4j.nn.gradient.DefaultGradient;
import org.deeplearning4j.nn.workspace.LayerWorkspaceMgr;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.indexing.NDArrayIndex;

/**
 * Applies a gradient with DL4J's optimizer. DL4J lacks {@link Muon} and the clipping of the whole
 * gradient, so this class has them, written with ND4J.
 */
public record Dl4jUpdate(Dl4jModel network, WholeGradientUpdate.Settings settings) {
  /**
   * The settings of a step that DL4J's optimizer does not have. An {@link OptimizerStep} would need
   * the Vector API.
   */
  public record Step(
      double learningRate,
      double weightDecay,
      List<OptimizerStep.Group> groups,
      double batchWeight) {}

  /** Updates the parameters with the network's gradient, which is the sum over the batch. */
  public void apply(Step step, int batchSize) {
    INDArray parameters = network.model().params();
    INDArray gradient = Objects.requireNonNull(network.gradients());
    double factor =
        step.batchWeight()
            * (settings.maxNorm() > 0
                ? settings.clipFactor(norm(gradient) * step.batchWeight() / batchSize)
                : 1);
    if (factor != 1) {
      gradient.muli(factor);
    }
    List<Runnable> corrections =
        settings.tensors().stream()
            .filter(tensor -> tensor.update() != ParameterTensor.Update.RULE)
            .map(tensor ->
                muon(tensor, copy(gradient, tensor.first(), tensor).divi(batchSize), step))
            .toList();
    network
        .updater()
        .update(
            new DefaultGradient(gradient),
            network.iteration(),
            network.epoch(),
            batchSize,
            LayerWorkspaceMgr.noWorkspaces());
    parameters.subi(gradient.reshape(parameters.shape()));
    corrections.forEach(Runnable::run);
  }

  private double norm(INDArray gradient) {
    return Math.sqrt(
        settings.tensors().stream()
            .mapToDouble(tensor ->
                Math.pow(
                    range(gradient, tensor.first(), tensor.size()).norm2Number().doubleValue(), 2))
            .sum());
  }

  /** Computes Muon's step, and returns the action that puts it in the place of Adam's. */
  private Runnable muon(ParameterTensor tensor, INDArray gradient, Step step) {
    OptimizerStep.Group group = OptimizerStep.Group.of(tensor.first(), step.groups());
    int momentumStart = group.firstMomentOf(tensor.first(), 2);
    INDArray state = network.updater().getStateViewArray();
    INDArray momentum = copy(state, momentumStart, tensor).muli(Muon.MOMENTUM).addi(gradient);
    INDArray weights = copy(network.model().params(), tensor.first(), tensor);
    weights.muli(
        tensor.muonDecayFactor(
            weights.norm2Number().doubleValue(), step.learningRate(), step.weightDecay()));
    weights.subi(
        orthogonalized(momentum.mul(Muon.MOMENTUM).addi(gradient))
            .muli(tensor.muonRate() * step.learningRate() * group.rateFactor()));
    return () -> {
      range(network.model().params(), tensor.first(), tensor.size()).assign(weights.reshape(-1));
      range(state, momentumStart, tensor.size()).assign(momentum.reshape(-1));
      range(state, momentumStart + group.size(), tensor.size()).assign(0);
    };
  }

  private static INDArray orthogonalized(INDArray direction) {
    boolean tall = direction.rows() > direction.columns();
    INDArray x =
        (tall ? direction.transpose() : direction)
            .div(direction.norm2Number().doubleValue() + Muon.EPSILON);
    for (int i = 0; i < Muon.NEWTON_SCHULZ_STEPS; i++) {
      INDArray gram = x.mmul(x.transpose());
      x = gram.mmul(gram).muli(Muon.C).addi(gram.mul(Muon.B)).mmul(x).addi(x.mul(Muon.A));
    }
    return tall ? x.transpose() : x;
  }

  private static INDArray copy(INDArray flat, int from, ParameterTensor tensor) {
    return range(flat, from, tensor.size()).dup('c').reshape(tensor.rows(), tensor.columns());
  }

  /** Returns a view of a part of a flat array. */
  public static INDArray range(INDArray flat, long from, long length) {
    return flat.reshape(flat.length()).get(NDArrayIndex.interval(from, from + length));
  }
}
