package io.trainyard.localcluster.data;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of the configuration that the data depends on. A data folder is used again only if its
 * fingerprint is the same. Ports and the number of workers are not part of it.
 *
 * @param text readable, one fact on each line
 */
public record DataLayoutFingerprint(String text) {
  public static DataLayoutFingerprint of(Topology topology) {
    if (topology.isEmbedded()) {
      return new DataLayoutFingerprint("layout 1\nembedded\n");
    }
    List<String> facts = new ArrayList<>();
    facts.add("layout 1");
    facts.add("kafka kraft static-voters metadata-4 brokers " + topology.brokers());
    facts.add("cassandra 5.0 murmur3 name trainyard-" + topology.name());
    for (Service service : topology.services()) {
      if (service.kind() == ServiceKind.CASSANDRA) {
        facts.add("cassandra " + service.host() + " token " + token(service));
      }
    }
    return new DataLayoutFingerprint(String.join("\n", facts) + "\n");
  }

  /** The node's token in the ring. Two nodes own half of it each. */
  public static String token(Service cassandra) {
    return cassandra.number() == 1 ? "-9223372036854775808" : "0";
  }
}
