package io.trainyard.store.log;

import io.trainyard.contract.codec.RecordCodec;
import org.jspecify.annotations.Nullable;

/**
 * A record that a writer appends. Nobody modifies the arrays.
 *
 * @param header the value of {@link RecordCodec#HEADER}; null in a record of another program
 */
@SuppressWarnings("ArrayRecordComponent")
public record NewRecord(
    Partition partition, @Nullable String key, byte @Nullable [] header, byte @Nullable [] value) {}
