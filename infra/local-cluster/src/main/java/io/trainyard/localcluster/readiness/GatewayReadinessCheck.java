package io.trainyard.localcluster.readiness;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.ServiceLogin;
import io.trainyard.localcluster.sharing.GatewayClient;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gateway is ready when it accepts the password of the services.
 *
 * @param fingerprint the fingerprint of the cluster's certificate
 */
record GatewayReadinessCheck(int port, String fingerprint, ServiceLogin login)
    implements ReadinessCheck {
  private static final Logger LOG = LoggerFactory.getLogger(GatewayReadinessCheck.class);

  @Override
  public boolean isReady() {
    try {
      var unused = new GatewayClient("127.0.0.1", port, fingerprint).ping(login.password());
      return true;
    } catch (IOException | LocalClusterException e) {
      LOG.atDebug().setCause(e).log("the gateway is not ready");
      return false;
    }
  }
}
