package io.trainyard.node.worker.training;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.engine.encoder.Chronos;
import io.trainyard.engine.encoder.ChronosTokens;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.node.embedding.BackgroundEncoder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The pretrained forecaster of one run, which is loaded at its first use. Only the training thread
 * uses it.
 */
final class RunForecaster implements AutoCloseable {
  private final WeightsSource weights;
  private final Runnable keepAlive;
  private @Nullable BackgroundEncoder<Chronos> loading;

  /**
   * @param keepAlive is called while the forecaster loads, and may throw to stop the wait
   */
  RunForecaster(WeightsSource weights, Runnable keepAlive) {
    this.weights = weights;
    this.keepAlive = keepAlive;
  }

  List<double[]> forecast(Encoder encoder, List<ChronosTokens> groups) {
    if (loading == null) {
      loading = BackgroundEncoder.load(() -> Chronos.open(encoder, weights), Chronos::close);
    }
    return loading.await(keepAlive).forecast(groups);
  }

  @Override
  public void close() {
    if (loading != null) {
      loading.close();
    }
  }
}
