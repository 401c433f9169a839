/**
 * Trains one network on one worker, or reproducibly on a fixed number of them with local SGD
 * (Stich, 2019). The package {@code adaptive} serves runs without {@code --workers}.
 *
 * <p>The owner of a run cuts each epoch into {@link Round}s of the {@link RoundLength}. In a round,
 * every worker starts from the same parameters and trains on its own shard of the items. The owner
 * then averages the parameters. {@link RoundScaling} adapts Muon's rounds to the number of workers.
 *
 * <ul>
 *   <li>{@link RoundTrainer} is the entry point, and {@link LocalSgdRound} runs one round with
 *       several shards. {@code ParameterAverager} computes the average.
 *   <li>{@link ShardTrainer} trains one shard, on the owner or on a helper.
 *   <li>{@link HelperWorkers} is the owner's access to its helpers. The node's package {@code
 *       helper} implements it.
 * </ul>
 */
@NullMarked
package io.trainyard.engine.train.parallel;

import org.jspecify.annotations.NullMarked;
