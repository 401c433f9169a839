package io.trainyard.contract.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.error.CodedReason;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of Kafka as a node sees it.
 *
 * @param controller broker id of the active controller
 * @param lag records of the tasks topic that the workers have not consumed yet
 * @param why the reason if the status is not UP
 * @param codedReasons the problems for other languages if the status is DEGRADED
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record KafkaStatus(
    Health.State status,
    List<Broker> brokers,
    @Nullable Integer controller,
    List<Topic> topics,
    int underReplicatedPartitions,
    @Nullable GroupLag lag,
    @Nullable String why,
    @Nullable List<CodedReason> codedReasons) {
  public KafkaStatus {
    brokers = List.copyOf(brokers);
    topics = List.copyOf(topics);
    codedReasons = codedReasons == null ? null : List.copyOf(codedReasons);
  }

  public record Broker(int id, String address) {}

  public record Topic(String name, int partitions, int replicationFactor, int underReplicated) {}

  public record GroupLag(String group, int members, long records) {}
}
