package io.trainyard.localcluster.sharing;

import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.windows.WideArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Main class of the tunnel process: {@code TunnelMain <configuration file>}. */
public final class TunnelMain {
  private static final Logger LOG = LoggerFactory.getLogger(TunnelMain.class);
  private static final int CHECK_SECONDS = 1;

  private TunnelMain() {}

  public static void main(String[] args) {
    try {
      start(WideArguments.of(TunnelMain.class, args));
    } catch (IOException | RuntimeException e) {
      LOG.atError().setCause(e).log("the tunnel ends");
      end();
    }
  }

  /** Other threads would keep the process alive. The supervisor starts it again. */
  private static void end() {
    System.exit(1);
  }

  private static void start(String[] args) throws IOException {
    TunnelConfig config = Json.read(Files.readAllBytes(Path.of(args[0])), TunnelConfig.class);
    Tunnel tunnel =
        new Tunnel(
            Path.of(config.joinedCluster()),
            Executors.newCachedThreadPool(),
            System::nanoTime,
            TunnelMain::end);
    for (Map.Entry<String, String> service : config.services().entrySet()) {
      tunnel.offer(service.getKey(), Relay.address(service.getValue()));
    }
    // There are two threads, because a ping blocks for seconds while the network is down.
    ScheduledExecutorService timer = Executors.newScheduledThreadPool(2);
    var _ = timer.scheduleWithFixedDelay(tunnel::closeIfSilent, 0, CHECK_SECONDS, TimeUnit.SECONDS);
    pingFromNowOn(tunnel, timer);
  }

  private static void pingFromNowOn(Tunnel tunnel, ScheduledExecutorService timer) {
    try {
      long pause = tunnel.ping().toMillis();
      var _ = timer.schedule(() -> pingFromNowOn(tunnel, timer), pause, TimeUnit.MILLISECONDS);
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("the tunnel ends");
      end();
    }
  }
}
