package io.trainyard.node.messaging;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.store.log.NewRecord;
import io.trainyard.store.log.Partition;
import org.jspecify.annotations.Nullable;

/** Converts values to records with Trainyard's header. */
public final class RecordEncoder {
  private RecordEncoder() {}

  public static NewRecord encode(Partition partition, @Nullable String key, Object value) {
    return new NewRecord(partition, key, RecordCodec.headerValue(), Json.compact(value));
  }
}
