/**
 * Trains one network on several workers with local SGD (Stich, 2019).
 *
 * <p>The owner of a run cuts each epoch into {@link Round}s. In a round, every worker starts from
 * the same parameters and trains on its own shard of the items. The owner then averages the
 * parameters.
 *
 * <ul>
 *   <li>{@link RoundTrainer} is the entry point, and {@link LocalSgdRound} runs one round with
 *       several shards. {@link ParameterAverager} computes the average.
 *   <li>{@link ShardTrainer} trains one shard, on the owner or on a helper. {@link ShardStep} and
 *       {@link StepMerging} decide which items each optimizer step gets.
 *   <li>{@link HelperWorkers} is the owner's access to its helpers, and {@link
 *       AdaptiveHelperWorkers} adds shards of unequal sizes. The node's package {@code helper}
 *       implements both: it recruits helpers, exchanges messages with them and releases them.
 *   <li>{@link ShardPlanner} chooses unequal shards from measured times ({@link OwnerSpeed}, {@link
 *       StepTimeAverage}), within the {@link ShardLimits}. {@link RoundLength} gives the length of
 *       rounds with equal shards.
 *   <li>{@link QuantizedDelta} compresses parameter updates for slow links.
 * </ul>
 */
@NullMarked
package io.trainyard.engine.train.parallel;

import org.jspecify.annotations.NullMarked;
