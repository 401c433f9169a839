package io.trainyard.node.run;

import io.trainyard.contract.journal.JournalEvent;
import java.time.Instant;

/**
 * An event with its position in the journal.
 *
 * @param offset in the journal's only partition
 * @param appendedAt when the broker appended the event; for display only, no rule depends on it
 */
public record JournalEntry(long offset, Instant appendedAt, JournalEvent event) {}
