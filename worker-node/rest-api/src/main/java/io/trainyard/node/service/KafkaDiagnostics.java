package io.trainyard.node.service;

import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.cluster.TestRecord;

/** The state of Kafka. Blocks up to 5 s. */
public interface KafkaDiagnostics {

  /** Reports an outage as DOWN, never throws for it. */
  KafkaStatus status();

  TestRecord sendTestRecord();
}
