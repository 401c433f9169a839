package io.trainyard.localcluster.sharing;

import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.home.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster that this computer has joined, in a file.
 *
 * @param host of the sharing computer
 * @param port of its gateway
 * @param fingerprint of the certificate that the gateway must have
 */
public record JoinedCluster(String host, int port, String fingerprint, Membership membership) {
  private static final Logger LOG = LoggerFactory.getLogger(JoinedCluster.class);

  /** The same cluster after the sharing computer has got another address. */
  public JoinedCluster at(String newHost, int newPort) {
    return new JoinedCluster(newHost, newPort, fingerprint, membership);
  }

  /**
   * Asks the sharing computer for the addresses of its services, which can change when it starts.
   * Keeps the known ones if it does not answer.
   */
  public JoinedCluster refreshed() {
    try {
      return new JoinedCluster(
          host, port, fingerprint, membership.withServices(gateway().ping(membership.secret())));
    } catch (IOException | GatewayRefusal e) {
      LOG.atWarn().log("{} does not tell its addresses: {}", address(), e.getMessage());
      return this;
    }
  }

  public GatewayClient gateway() {
    return new GatewayClient(host, port, fingerprint);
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
