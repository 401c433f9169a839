package io.trainyard.localcluster.sharing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.port.PortOwners;
import io.trainyard.localcluster.sharing.GatewayRequest.Action;
import java.io.IOException;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the requests of other computers, and connects those that have joined with the services of
 * the cluster. Thread-safe.
 */
final class Gateway implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

  /** How long a client that has not logged in may take to send its request. */
  static final int REQUEST_MILLIS = 5_000;

  private static final int MAX_STRANGERS = 64;
  private static final int CONNECT_MILLIS = 5_000;

  private final GatewayConfig config;
  private final ClusterMembers members;
  private final ServerSocket server;
  private final ComputerConnections connections;
  private final ExecutorService threads;
  private final ScheduledExecutorService timer;
  private final Semaphore strangers = new Semaphore(MAX_STRANGERS);
  private final PortOwners owners = PortOwners.ofThisComputer();

  /**
   * @param server with the certificate of the cluster
   * @param threads one for each connection, and one more for each that is forwarded
   * @param timer ends requests that take too long
   */
  Gateway(
      GatewayConfig config,
      ClusterMembers members,
      ServerSocket server,
      ComputerConnections connections,
      ExecutorService threads,
      ScheduledExecutorService timer) {
    this.config = config;
    this.members = members;
    this.server = server;
    this.connections = connections;
    this.threads = threads;
    this.timer = timer;
  }

  void run() throws IOException {
    while (!server.isClosed()) {
      Socket socket;
      try {
        socket = server.accept();
      } catch (IOException e) {
        if (server.isClosed()) {
          return;
        }
        throw e;
      }
      if (strangers.tryAcquire()) {
        start(socket);
      } else {
        Relay.close(socket);
      }
    }
  }

  private void start(Socket socket) {
    try {
      threads.execute(() -> serve(socket));
    } catch (RejectedExecutionException e) {
      strangers.release();
      Relay.close(socket);
    }
  }

  private void serve(Socket socket) {
    @Nullable Forwarding forwarding = null;
    // A timeout of the socket would start again with each byte.
    Future<?> limit =
        timer.schedule(() -> Relay.abort(socket), REQUEST_MILLIS, TimeUnit.MILLISECONDS);
    try {
      socket.setTcpNoDelay(true);
      GatewayRequest request = MessageLine.read(socket, GatewayRequest.class);
      limit.cancel(false);
      socket.setSoTimeout(REQUEST_MILLIS);
      forwarding = answer(socket, request);
    } catch (IOException e) {
      LOG.atDebug()
          .setCause(e)
          .addKeyValue("from", socket.getRemoteSocketAddress())
          .log("a connection without a valid request ended");
    } finally {
      limit.cancel(false);
      strangers.release();
      if (forwarding == null) {
        Relay.close(socket);
      }
    }
    if (forwarding != null) {
      forward(socket, forwarding);
    }
  }

  /** A connection of a computer to a service. */
  private record Forwarding(String computer, String link, Socket service) {}

  /** Sends the answer. Returns the connection to forward to, if there is one. */
  private @Nullable Forwarding answer(Socket socket, GatewayRequest request) throws IOException {
    try {
      if (request.action() == Action.CONNECT) {
        return accept(socket, connect(request));
      }
      MessageLine.write(socket, answerTo(request, socket));
    } catch (GatewayRefusal e) {
      LOG.atInfo()
          .addKeyValue("from", socket.getRemoteSocketAddress())
          .addKeyValue("request", request)
          .log("refused: {}", e.getMessage());
      MessageLine.write(socket, GatewayAnswer.refused(String.valueOf(e.getMessage())));
    }
    return null;
  }

  private static Forwarding accept(Socket socket, Forwarding forwarding) throws IOException {
    try {
      MessageLine.write(socket, GatewayAnswer.OK);
      return forwarding;
    } catch (IOException e) {
      Relay.close(forwarding.service());
      throw e;
    }
  }

  private GatewayAnswer answerTo(GatewayRequest request, Socket socket) throws IOException {
    return switch (request.action()) {
      case INVITE -> {
        // Only this computer may ask, because joined computers know the password, too.
        if (!isOwner(request) || !socket.getInetAddress().isLoopbackAddress()) {
          throw new GatewayRefusal("Only the sharing computer can invite others.");
        }
        yield GatewayAnswer.invited(members.invite());
      }
      case JOIN -> GatewayAnswer.joined(join(request, socket));
      case PING -> {
        if (!isOwner(request)) {
          connections.pinged(computer(request), request.linkOrUnstated());
        }
        yield GatewayAnswer.reachable(config.services());
      }
      case LEAVE -> {
        String computer = computer(request);
        members.remove(computer);
        connections.closeAll(computer);
        LOG.atInfo().addKeyValue("computer", computer).log("a computer has left");
        yield GatewayAnswer.OK;
      }
      case CONNECT -> throw new IllegalStateException("answered elsewhere");
    };
  }

  private Membership join(GatewayRequest request, Socket socket) throws IOException {
    // This is checked first, so that strangers learn nothing and a wrong token is named as such.
    members.checkInvitation(request.secret());
    ProgramProtocol.OWN.admit(request.protocolOrUnstated());
    String name = request.name();
    if (name == null || !ComputerName.isValid(name)) {
      throw new GatewayRefusal(
          "The name of a computer has up to 40 small letters, digits and dashes; choose one with"
              + " --name.");
    }
    if (NetworkInterface.getByInetAddress(socket.getInetAddress()) != null) {
      throw new GatewayRefusal(
          "This computer shares the cluster itself; add workers with `trainyard worker add`.");
    }
    String secret =
        members.join(request.secret(), name, ComputerName.ofThisComputer(System.getenv()));
    String given = members.computer(secret).orElseThrow();
    LOG.atInfo().addKeyValue("computer", given).log("a computer has joined");
    return new Membership(
        given,
        secret,
        config.clusterId(),
        config.servicePassword(),
        config.accessToken(),
        config.services());
  }

  private Forwarding connect(GatewayRequest request) throws IOException {
    String computer = computer(request);
    ProgramProtocol.OWN.admit(request.protocolOrUnstated());
    String address = config.services().get(String.valueOf(request.name()));
    if (address == null) {
      throw new GatewayRefusal("The cluster has no service " + request.name() + ".");
    }
    Socket service = new Socket();
    try {
      service.setTcpNoDelay(true);
      if (!owners.connectToOwn(service, HostPort.parse(address), CONNECT_MILLIS)) {
        throw new IOException("the port belongs to another user");
      }
    } catch (IOException e) {
      service.close();
      throw new GatewayRefusal(request.name() + " does not answer.");
    }
    return new Forwarding(computer, request.linkOrUnstated(), service);
  }

  private void forward(Socket socket, Forwarding forwarding) {
    connections.opened(forwarding.computer(), forwarding.link(), socket);
    try {
      socket.setSoTimeout(0);
      Relay.run(
          socket, forwarding.service(), threads, () -> connections.heard(forwarding.computer()));
    } catch (IOException | RejectedExecutionException e) {
      LOG.atDebug().setCause(e).log("a connection could not be forwarded");
      Relay.close(socket);
      Relay.close(forwarding.service());
    } finally {
      connections.closed(forwarding.computer(), socket);
    }
  }

  private String computer(GatewayRequest request) {
    Optional<String> computer = members.computer(request.secret());
    return computer.orElseThrow(
        () ->
            new GatewayRefusal(
                "This computer is not a member of the cluster; type `trainyard leave`, then join it"
                    + " again."));
  }

  private boolean isOwner(GatewayRequest request) {
    return MessageDigest.isEqual(
        Secrets.hash(request.secret()).getBytes(UTF_8),
        Secrets.hash(config.servicePassword()).getBytes(UTF_8));
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
