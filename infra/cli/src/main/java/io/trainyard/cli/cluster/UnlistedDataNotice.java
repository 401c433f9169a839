package io.trainyard.cli.cluster;

import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.cluster.Leftovers;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.control.LocalClusterStatus;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** Tells of models and datasets that have lost their records. */
public record UnlistedDataNotice(Console console) {
  /** Returns a sentence without a full stop; empty if there are none, or no master runs here. */
  public Optional<String> find(LocalClusterStatus status) throws IOException {
    return master(status).flatMap(UnlistedDataNotice::find);
  }

  private static Optional<String> find(TrainyardClient master) {
    return Optional.of(master.cluster().unlisted())
        .filter(Leftovers::exist)
        .map(found ->
            "%s and %s are stored, but not listed"
                .formatted(
                    QuantityFormat.count(found.models(), "model"),
                    QuantityFormat.count(found.datasets(), "dataset")));
  }

  void print(LocalClusterStatus status) throws IOException {
    master(status).ifPresent(this::print);
  }

  /** A master that does not answer does not fail the command. */
  void print(TrainyardClient master) {
    MasterReport.ifAnswered(() -> find(master))
        .flatMap(text -> text)
        .map(text -> text + "; nothing was deleted. `trainyard recover` brings them back.")
        .ifPresent(console::print);
  }

  private Optional<TrainyardClient> master(LocalClusterStatus status) throws IOException {
    String token = console.home().token().secret();
    return status.services().stream()
        .filter(service -> service.kind() == ServiceKind.MASTER && service.isUp())
        .findFirst()
        .map(service -> ClientConfig.of(List.of(URI.create(service.address())), token))
        .map(config -> TrainyardClient.ofOwnCluster(config, console.home().tokenFile()));
  }
}
