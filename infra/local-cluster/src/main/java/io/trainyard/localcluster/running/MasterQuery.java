package io.trainyard.localcluster.running;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** How the supervisor reads from the master. Blocking and thread-safe. */
public final class MasterQuery {
  private static final int TIMEOUT_MILLIS = 4000;

  private final String bearer;

  public MasterQuery(String bearer) {
    this.bearer = bearer;
  }

  /** Returns only a master that is up: another program on its port must not get the token. */
  public static Optional<String> masterToAsk(List<ServiceStatus> services) {
    return services.stream()
        .filter(ServiceStatus::isUp)
        .filter(
            service -> service.kind() == ServiceKind.MASTER || service.kind() == ServiceKind.TUNNEL)
        // A tunnel lists the addresses of all masters.
        .map(service -> service.address().split(",", -1)[0])
        .findFirst();
  }

  public <T> T get(String master, Route route, Class<T> type) throws IOException {
    HttpURLConnection connection =
        (HttpURLConnection)
            URI.create(master + route.path()).toURL().openConnection(Proxy.NO_PROXY);
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    connection.setRequestProperty("Authorization", bearer);
    try (InputStream body = connection.getInputStream()) {
      return Json.read(body.readAllBytes(), type);
    }
  }
}
