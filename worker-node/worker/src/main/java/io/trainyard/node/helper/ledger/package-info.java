/**
 * Accounts for what each worker and computer contributes to a run, so that users can see it.
 *
 * <p>{@link WorkLedger} holds the totals for the run's result, and logs each {@link
 * HelperReleaseReason}. {@link JobTally} converts shared jobs into its unit of work. {@link
 * RoundThroughput} and {@link FoldThroughput} give the live items per second of each worker.
 */
@org.jspecify.annotations.NullMarked
package io.trainyard.node.helper.ledger;
