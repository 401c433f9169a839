package io.trainyard.localcluster.sharing;

import io.trainyard.contract.codec.Json;
import java.io.File;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Clock;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Main class of the gateway process: {@code GatewayMain <configuration file>}. */
public final class GatewayMain {
  private static final Logger LOG = LoggerFactory.getLogger(GatewayMain.class);
  private static final int CHECK_SECONDS = 5;

  private GatewayMain() {}

  public static void main(String[] args) {
    try {
      run(args);
    } catch (IOException | GeneralSecurityException | RuntimeException e) {
      LOG.atError().setCause(e).log("the gateway ends");
      // Other threads would keep the process alive. The supervisor starts it again.
      System.exit(1);
    }
  }

  private static void run(String[] args) throws IOException, GeneralSecurityException {
    GatewayConfig config = Json.read(Files.readAllBytes(Path.of(args[0])), GatewayConfig.class);
    ComputerConnections connections = new ComputerConnections(System::nanoTime);
    ScheduledExecutorService checks = Executors.newSingleThreadScheduledExecutor();
    var unused =
        checks.scheduleWithFixedDelay(
            connections::closeSilent, CHECK_SECONDS, CHECK_SECONDS, TimeUnit.SECONDS);
    ExecutorService threads = Executors.newCachedThreadPool();
    ClusterMembers cluster = new ClusterMembers(Path.of(config.sharedCluster()), Clock.systemUTC());
    try (Gateway gateway =
        new Gateway(config, cluster, listen(config), connections, threads, checks)) {
      gateway.run();
    }
  }

  /** Listens on all addresses of the computer, with the certificate of the cluster. */
  static ServerSocket listen(GatewayConfig config) throws IOException, GeneralSecurityException {
    char[] password = config.servicePassword().toCharArray();
    KeyStore keys = KeyStore.getInstance(new File(config.keyStore()), password);
    KeyManagerFactory managers =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    managers.init(keys, password);
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(managers.getKeyManagers(), null, null);
    return context.getServerSocketFactory().createServerSocket(config.port(), 128);
  }
}
