package io.trainyard.node;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.encoder.EncoderUnavailableException;
import io.trainyard.engine.natives.VisualCppRuntime;
import io.trainyard.engine.runtime.NativeRuntime;
import io.trainyard.engine.runtime.NativesMissingException;
import io.trainyard.node.config.ConfigException;
import io.trainyard.node.config.ConfigLoader;
import io.trainyard.node.config.EffectiveConfig;
import io.trainyard.node.config.NodeConfig;
import io.trainyard.node.config.NodeFlags;
import io.trainyard.node.config.Role;
import io.trainyard.node.http.WebServerStartException;
import io.trainyard.node.time.ExecutorShutdown;
import io.trainyard.store.NativeLibraries;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a node: {@code --role master|worker}. Exit codes: 0 success, 1 failure, 2 wrong usage. */
public final class Main {
  private static final Logger LOG = LoggerFactory.getLogger(Main.class);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);
  private static final int FAILED = 1;
  private static final int WRONG_USAGE = 2;

  private Main() {}

  public static void main(String[] arguments) throws InterruptedException {
    VisualCppRuntime.preferInstalled();
    NodeConfig config;
    try {
      NodeFlags flags = NodeFlags.parse(arguments);
      if (flags.warmUp()) {
        prepareZstd();
        ConfiguredStores.nativesFolder().ifPresent(NativeLibraries::installSqliteIn);
        System.out.println(new NativeRuntime(System.getenv()).warmUp());
        return;
      }
      if (flags.checkNativeLibraries()) {
        System.exit(printNativeLibrariesReport());
        return;
      }
      if (flags.checkDatabase().isPresent()) {
        System.exit(printDatabaseReport(flags.checkDatabase().get(), flags.restore()));
      }
      config = new ConfigLoader().load(flags, System.getenv());
      if (flags.move().isPresent()) {
        prepareZstd();
        System.exit(new MoveCommand(config, System.out).run(flags.move().get()) ? 0 : FAILED);
      }
    } catch (ConfigException e) {
      System.err.println(e.getMessage());
      System.exit(WRONG_USAGE);
      return;
    }
    System.exit(run(config));
  }

  private static int printDatabaseReport(Path folder, boolean restore) {
    try { // As UTF-8 on every system, because it names a path.
      System.out.writeBytes(Json.bytes(ConfiguredStores.checkDatabase(folder, restore)));
      System.out.println();
      return 0;
    } catch (TrainyardException e) {
      System.out.println(e.getMessage());
      return FAILED;
    }
  }

  private static void prepareZstd() {
    ConfiguredStores.nativesFolder().ifPresent(NativeLibraries::installZstdIn);
  }

  /**
   * Prints the report with the libraries that do not load, or the reason why there is none, as the
   * last line.
   */
  private static int printNativeLibrariesReport() {
    try {
      // The encoders' libraries load before ND4J, as in a worker that has not trained yet.
      Map<String, Object> report = new LinkedHashMap<>();
      EncoderUnavailableException.tryLibraries()
          .ifPresent(failure -> report.put("encoders", failure));
      report.put("maths", new NativeRuntime(System.getenv()).report());
      System.out.println(Json.text(report));
      return 0;
    } catch (NativesMissingException e) {
      System.out.println(e.getMessage());
      return FAILED;
    }
  }

  private static int run(NodeConfig config) throws InterruptedException {
    long start = System.nanoTime();
    EffectiveConfig.of(config).forEach((name, value) -> LOG.info("{} = {}", name, value));
    CountDownLatch end = new CountDownLatch(1);
    prepareZstd();
    computeThreads(config).install();
    NodeResources nodeResources = new NodeResources();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> closeAll(nodeResources), "shutdown"));
    try {
      if (config.role() == Role.MASTER) {
        MasterNode.start(config, version(), nodeResources);
      } else {
        WorkerNode.start(config, version(), nodeResources);
      }
    } catch (WebServerStartException | TrainyardException e) {
      LOG.error("The node cannot start: {}", e.getMessage());
      return FAILED;
    } catch (RuntimeException e) {
      // An uncaught exception would leave a process that its other threads keep alive.
      LOG.error("The node cannot start: {}", e.getMessage(), e);
      return FAILED;
    }
    LOG.info("{} is up after {} ms", config.nodeId(), (System.nanoTime() - start) / 1_000_000);
    end.await();
    return FAILED;
  }

  private static ComputeThreads computeThreads(NodeConfig config) {
    int limit = config.threads().orElseGet(DefaultThreads::ofThisProcess);
    Optional<Path> file = config.threadsFile();
    if (file.isPresent()) {
      try {
        return ComputeThreads.sharing(limit, file.get());
      } catch (IOException e) {
        LOG.warn("cannot open {}; this node shares its threads with no other", file.get(), e);
      }
    }
    return new ComputeThreads(limit);
  }

  /** Waits a limited time, so that a resource that hangs does not delay the restart. */
  private static void closeAll(NodeResources nodeResources) {
    Thread closing = DaemonThreads.unstarted("closing", nodeResources::close);
    closing.start();
    if (!ExecutorShutdown.await(closing, CLOSE_TIMEOUT)) {
      LOG.warn(
          "some resources did not close within {} s; ending the process",
          CLOSE_TIMEOUT.toSeconds());
    }
  }

  private static String version() {
    String version = Main.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }
}
