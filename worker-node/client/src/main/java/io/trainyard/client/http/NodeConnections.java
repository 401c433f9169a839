package io.trainyard.client.http;

import io.trainyard.client.ClientConfig;
import io.trainyard.system.http.HttpAttempt;
import io.trainyard.system.tls.PinnedCertificate;
import java.util.concurrent.TimeUnit;
import okhttp3.ConnectionPool;
import okhttp3.OkHttpClient;

/**
 * The connections to the nodes of a cluster. A node may have closed a pooled connection unnoticed,
 * and a failure there looks like a lost answer. So only repeatable requests use the pool.
 */
record NodeConnections(OkHttpClient pooled, OkHttpClient singleUse) {
  static NodeConnections of(ClientConfig config) {
    boolean tls = config.addresses().stream().anyMatch(node -> "https".equals(node.getScheme()));
    OkHttpClient.Builder client = HttpAttempt.newClient(tls, config.connectTimeout());
    String fingerprint = config.fingerprint();
    if (fingerprint != null) {
      // The fingerprint identifies the cluster, whatever its address is.
      client
          .sslSocketFactory(
              PinnedCertificate.socketsFor(fingerprint), new PinnedCertificate(fingerprint))
          .hostnameVerifier((host, session) -> true);
    }
    OkHttpClient pooled = client.build();
    ConnectionPool none = new ConnectionPool(0, 1, TimeUnit.SECONDS);
    return new NodeConnections(
        pooled, pooled.newBuilder().connectionPool(none).retryOnConnectionFailure(false).build());
  }

  HttpAttempt attemptFor(Call call) {
    return new HttpAttempt(call.repeatable() ? pooled : singleUse);
  }
}
