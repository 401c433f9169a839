package io.trainyard.localcluster.running;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the running local cluster to other computers, and closes it again. The next start keeps
 * this choice. Thread-safe.
 */
public final class LocalSharing {
  private static final Service GATEWAY = new Service(ServiceKind.GATEWAY, 1);

  private static final Logger LOG = LoggerFactory.getLogger(LocalSharing.class);

  private final LocalWorkers services;

  LocalSharing(LocalWorkers services) {
    this.services = services;
  }

  /** Starts the gateway unless it runs. Returns before it is ready. */
  public synchronized void open() throws IOException {
    checkOwnCluster();
    if (services.config().endpoints().servicesOf(ServiceKind.GATEWAY).isEmpty()) {
      Path file = services.config().folder().sharedClusterFile();
      if (!Files.exists(file)) {
        Files.createFile(file);
      }
      services.start(GATEWAY);
    }
  }

  /** Withdraws all invitations and disconnects all other computers. */
  public synchronized void close() throws IOException {
    checkOwnCluster();
    // The file is deleted first, so that a gateway that still runs admits nobody.
    PatientFiles.delete(services.config().folder().sharedClusterFile());
    if (!services.config().endpoints().servicesOf(ServiceKind.GATEWAY).isEmpty()) {
      services.stop(GATEWAY);
    }
  }

  private void checkOwnCluster() {
    if (services.config().topology().masters() == 0) {
      throw new LocalClusterException(
          "Only the computer that runs the master can share a cluster.");
    }
  }

  /** Shares the cluster again if it was shared before it stopped. It also works without that. */
  void reopen() {
    if (Files.exists(services.config().folder().sharedClusterFile())) {
      try {
        open();
      } catch (IOException | LocalClusterException e) {
        LOG.atError().setCause(e).log("the cluster is not shared with other computers");
      }
    }
  }
}
