package io.trainyard.localcluster.readiness;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.ServiceLogin;
import io.trainyard.localcluster.certificate.ClusterCertificate;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.sharing.GatewayClient;
import java.io.IOException;
import org.slf4j.LoggerFactory;

/**
 * Checks whether a service is ready, with a request in its own protocol. A service of another
 * cluster on the same port does not count. Blocks for a few seconds at most.
 */
@FunctionalInterface
public interface ReadinessCheck {
  boolean isReady();

  /** Forgets the state of a process that ends. */
  default void reset() {}

  /**
   * Creates the check of a service.
   *
   * @param folder the data folder of the cluster, by which a service is recognised
   */
  static ReadinessCheck of(Service service, ServiceEndpoints endpoints, LocalClusterFolder folder)
      throws IOException {
    int port = service.kind() == ServiceKind.TUNNEL ? 0 : endpoints.port(service);
    ServiceLogin login = folder.login();
    return switch (service.kind()) {
      case KAFKA ->
          new KafkaReadinessCheck(
              new ServiceConnection(service.host(), port),
              service.number(),
              folder.kafkaClusterId(),
              login);
      case CASSANDRA ->
          new CassandraReadinessCheck(
              new ServiceConnection(service.host(), port),
              endpoints.servicesOf(ServiceKind.CASSANDRA).size() - 1,
              folder.data(service).resolve("commitlog").toString(),
              login);
      case REDIS ->
          new RedisReadinessCheck(
              new ServiceConnection(service.host(), port),
              folder.scratch(service).toRealPath().toString(),
              login);
      case MASTER, WORKER ->
          new NodeReadinessCheck(endpoints.address(service), folder.kafkaClusterId());
      case GATEWAY ->
          ofGateway(port, ClusterCertificate.of(folder).fingerprint(login.password()), login);
      // The master answers only if the whole way to it works.
      case TUNNEL ->
          new NodeReadinessCheck(
              endpoints.address(new Service(ServiceKind.MASTER, 1)), folder.kafkaClusterId());
    };
  }

  /** The gateway is ready when it accepts the password of the services. */
  private static ReadinessCheck ofGateway(int port, String fingerprint, ServiceLogin login) {
    return () -> {
      try {
        var _ = new GatewayClient("127.0.0.1", port, fingerprint).ping(login.password());
        return true;
      } catch (IOException | LocalClusterException e) {
        LoggerFactory.getLogger(ReadinessCheck.class)
            .atDebug()
            .setCause(e)
            .log("the gateway is not ready");
        return false;
      }
    };
  }
}
