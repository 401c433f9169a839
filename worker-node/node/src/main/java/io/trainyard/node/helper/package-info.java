/**
 * Lets idle workers, the helpers, work for a run that another worker owns. All their traffic goes
 * through Redis, the "exchange". The owner does whatever a helper fails to deliver, so a helper has
 * no state that must be saved.
 *
 * <p><b>Recruiting.</b> An idle worker picks a run ({@link RunToHelp}) and starts a {@link
 * HelperSession}, which offers help once a second. If the owner has room ({@link WorkerLimit}), its
 * roster tells the helper to load the dataset. {@link HelperMessage} lists the whole conversation.
 *
 * <p><b>Rounds of local SGD.</b> The engine's {@code LocalSgdRound} runs a round on the owner, and
 * {@link HelperShardExecutor} trains a shard on a helper. The owner reaches its helpers in one of
 * two ways:
 *
 * <ul>
 *   <li>With {@code --workers N}, {@link FixedHelperCoordinator} sends equal shards and whole
 *       networks, and the model is reproducible. {@link FixedHelperRoster} knows who is ready, and
 *       skips stragglers for a while.
 *   <li>By default, {@link AdaptiveHelperCoordinator} sizes the shards by measured speed and sends
 *       quantized deltas. {@link AdaptiveHelperRoster} holds a {@link RecruitedHelper} for each
 *       helper. After the last epoch, {@link HelperPredictions} lets them predict items for the
 *       assessment.
 * </ul>
 *
 * <p><b>Releasing.</b> {@link AdaptiveHelperCoordinator} releases a helper whose result is late or
 * implausible ({@link HelperResult}), or which does not speed up the run. The roster then ignores
 * its offers until the {@link HelperReleaseBackoff} is over, and recruits it again like a new one.
 * The return can take longer than the backoff: a session without a dataset ends after 30 s, and
 * {@link CurrentHelperSession} starts the next one no sooner than a minute after the start of the
 * last.
 *
 * <p><b>Jobs.</b> Encoding, folds and trees are independent {@link SharedJobs}. {@link JobOwner}
 * posts them on a {@link JobBoard}, from which the owner and each {@link JobHelper} claim them. The
 * kinds here are {@link OwnerFoldJobs} with {@link HelperFoldJobs}, and {@link TreeJobs}.
 *
 * <p><b>Transport.</b> {@link ExchangeKeys} names the keys in Redis. {@link MessageEnvelope},
 * {@link ExchangeArray} and {@link FoldStore} store values under them, and {@link ExchangeBackoff}
 * lets the owner work alone while Redis fails.
 */
@org.jspecify.annotations.NullMarked
package io.trainyard.node.helper;
