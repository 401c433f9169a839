package io.trainyard.localcluster.sharing;

import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.home.PrivateFile;
import io.trainyard.system.tls.PinnedCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster that this computer has joined, in a file.
 *
 * @param host of the sharing computer, at which it answered first; releases up to 0.5.0 use no
 *     other
 * @param port the port of its gateway
 * @param fingerprint identifies the certificate that the gateway must have
 * @param hosts all its addresses, the best one first; null in the files of those releases
 */
public record JoinedCluster(
    String host,
    int port,
    String fingerprint,
    Membership membership,
    @Nullable List<String> hosts) {
  private static final Logger LOG = LoggerFactory.getLogger(JoinedCluster.class);

  /** Returns the cluster at the sharing computer's new addresses, after contacting it there. */
  public JoinedCluster at(GatewayAddress moved) {
    return moved.call(
        fingerprint,
        client -> {
          var _ = client.ping(membership.secret());
          return new JoinedCluster(
              client.host(), moved.port(), fingerprint, membership, moved.hosts());
        });
  }

  /**
   * Asks the sharing computer for the addresses of its services, which can change when it starts.
   * Keeps the known ones if it does not answer.
   */
  public JoinedCluster refreshed() {
    try {
      return new JoinedCluster(
          host,
          port,
          fingerprint,
          membership.withServices(gateway().ping(membership.secret())),
          hosts);
    } catch (IOException | GatewayRefusal e) {
      LOG.atWarn().log("{} does not tell its addresses: {}", address(), e.getMessage());
      return this;
    }
  }

  public GatewayClient gateway() throws IOException {
    return addresses().find(PinnedCertificate.socketsFor(fingerprint));
  }

  public GatewayAddress addresses() {
    return new GatewayAddress(hosts == null ? List.of(host) : hosts, port);
  }

  public String address() {
    return host + ":" + port;
  }

  public void write(Path file) throws IOException {
    PrivateFile.writeJson(file, this);
  }

  public static JoinedCluster read(Path file) throws IOException {
    return Json.read(Files.readAllBytes(file), JoinedCluster.class);
  }
}
