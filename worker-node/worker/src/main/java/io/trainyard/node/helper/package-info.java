/**
 * Lets idle workers, the helpers, work for a run that another worker owns. All their traffic goes
 * through Redis, the "exchange". The owner does whatever a helper fails to deliver, so a helper has
 * no state that must be saved.
 *
 * <p><b>Recruiting.</b> An idle worker picks a run ({@link RunToHelp}) and starts a {@link
 * HelperSession}, which offers help once a second. If the owner has room ({@code WorkerLimit}), its
 * roster tells the helper to fetch data. {@link HelperMessage} lists the whole conversation.
 *
 * <p><b>Local SGD.</b> By default, the package {@code adaptive} shares the training. With {@code
 * --workers N}, {@link FixedHelperCoordinator} sends equal shards and whole networks to each {@link
 * HelperShardExecutor}, and the model is reproducible. {@link FixedHelperRoster} knows who is
 * ready, and skips stragglers for a while.
 *
 * <p>A released helper can return later than its backoff ends: a session without a dataset ends
 * after 30 s, and {@link CurrentHelperSession} starts the next one no sooner than a minute after
 * the start of the last.
 *
 * <p><b>Jobs.</b> Encoding, folds and trees are independent {@code SharedJobs}. {@link JobOwner}
 * posts them on a {@link JobBoard}, from which the owner and each {@link JobHelper} claim them. The
 * kinds here are {@link OwnerFoldJobs} with {@link HelperFoldJobs}, and {@link TreeJobs}.
 *
 * <p><b>Transport.</b> {@link ExchangeKeys} names the keys in Redis. {@link MessageEnvelope},
 * {@link ExchangeArray} and {@link FoldStore} store values under them, and {@link ExchangeBackoff}
 * lets the owner work alone while Redis fails.
 */
@org.jspecify.annotations.NullMarked
package io.trainyard.node.helper;
