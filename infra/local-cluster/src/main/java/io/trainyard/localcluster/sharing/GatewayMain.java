package io.trainyard.localcluster.sharing;

import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.windows.WideArguments;
import java.io.File;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Clock;
import java.util.List;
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
  private static final int BACKLOG = 1024;

  private GatewayMain() {}

  public static void main(String[] args) {
    try {
      run(WideArguments.of(GatewayMain.class, args));
    } catch (IOException | GeneralSecurityException | RuntimeException e) {
      LOG.atError().setCause(e).log("the gateway ends");
      // Other threads would keep the process alive. The supervisor starts it again.
      System.exit(1);
    }
  }

  private static void run(String[] args) throws IOException, GeneralSecurityException {
    GatewayConfig config = Json.read(Files.readAllBytes(Path.of(args[0])), GatewayConfig.class);
    Admissions admissions =
        new Admissions(
            new GatewayMaster(config),
            new ClusterMembers(Path.of(config.sharedCluster()), Clock.systemUTC()),
            new ComputerConnections(System::nanoTime));
    admissions.master().revokeTokensOfEndedSharing();
    // Each check has a thread, because a master that hangs must not delay the time limits.
    ScheduledExecutorService checks = Executors.newScheduledThreadPool(3);
    Runnable closeSilent = admissions.connections()::closeSilent;
    for (Runnable check :
        List.of(closeSilent, admissions::followMaster, admissions::removeNeverArrived)) {
      var _ = checks.scheduleWithFixedDelay(check, 0, 1, TimeUnit.SECONDS);
    }
    new Gateway(admissions, listen(config), Executors.newCachedThreadPool(), checks).run();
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
    return context.getServerSocketFactory().createServerSocket(config.port(), BACKLOG);
  }
}
