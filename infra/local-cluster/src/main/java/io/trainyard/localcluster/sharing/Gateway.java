package io.trainyard.localcluster.sharing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.trainyard.contract.api.Version;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.team.Person;
import io.trainyard.localcluster.certificate.ClusterCertificate;
import io.trainyard.localcluster.home.Secrets;
import io.trainyard.localcluster.sharing.GatewayRequest.Action;
import java.io.IOException;
import java.io.OutputStream;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the requests of other computers. Connects those that have joined with the services of the
 * cluster, and the HTTP clients of people with the master. Thread-safe.
 */
final class Gateway {
  private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

  /** How long a client that has not logged in may take to send its request. */
  static final int REQUEST_MILLIS = 5_000;

  static final int MAX_STRANGERS = 64;

  /** Twice the open requests that the master allows a person, since clients keep idle ones. */
  static final int MAX_CONNECTIONS_OF_A_PERSON = 128;

  private static final String NO_MEMBER =
      "This computer is not a member of the cluster; type `trainyard leave`, then join it again.";
  private static final Pattern HTTP_REQUEST = Pattern.compile("[A-Z]+ \\S+ HTTP/1\\.[01]\r?");

  private final GatewayConfig config;
  private final Admissions admissions;
  private final ClusterMembers members;
  private final ServerSocket server;
  private final ComputerConnections connections;
  private final ExecutorService threads;
  private final ScheduledExecutorService timer;
  private final String proofOfKey;
  private final Semaphore strangers = new Semaphore(MAX_STRANGERS);
  private final Map<String, Semaphore> people = new ConcurrentHashMap<>();

  /**
   * @param server with the certificate of the cluster
   * @param threads one for each connection, and one more for each that is forwarded
   * @param timer ends requests that take too long
   */
  Gateway(
      Admissions admissions,
      ServerSocket server,
      ExecutorService threads,
      ScheduledExecutorService timer)
      throws IOException {
    this.config = admissions.master().config();
    this.admissions = admissions;
    this.members = admissions.members();
    this.server = server;
    this.connections = admissions.connections();
    this.threads = threads;
    this.timer = timer;
    this.proofOfKey = ClusterCertificate.proofOfKey(Path.of(config.keyStore()));
  }

  /** Returns when the server is closed. */
  void run() throws IOException {
    while (!server.isClosed()) {
      // A crowd waits in the backlog, where it costs no thread and its time limits have not begun.
      strangers.acquireUninterruptibly();
      try {
        Socket socket = server.accept();
        threads.execute(() -> serve(socket));
      } catch (IOException e) {
        if (!server.isClosed()) {
          throw e;
        }
      }
    }
  }

  private void serve(Socket socket) {
    @Nullable Runnable relay = null;
    // A timeout of the socket would start again with each byte.
    Future<?> limit =
        timer.schedule(() -> Relay.abort(socket), REQUEST_MILLIS, TimeUnit.MILLISECONDS);
    try {
      socket.setTcpNoDelay(true);
      byte[] line = MessageLine.line(socket);
      if (HTTP_REQUEST.matcher(new String(line, ISO_8859_1)).matches()) {
        HttpHead head = HttpHead.read(line, socket);
        limit.cancel(false);
        relay = admit(socket, head);
      } else {
        GatewayRequest request = MessageLine.parse(line, GatewayRequest.class);
        limit.cancel(false);
        relay = answer(socket, request);
      }
    } catch (IOException e) {
      LOG.atDebug()
          .setCause(e)
          .addKeyValue("from", socket.getRemoteSocketAddress())
          .log("a connection without a valid request ended");
    } finally {
      limit.cancel(false);
      strangers.release();
      if (relay == null) {
        Relay.close(socket);
      }
    }
    if (relay != null) {
      relay.run();
    }
  }

  /** Returns the relay to the master if the request has the token of a person, else refuses it. */
  private @Nullable Runnable admit(Socket socket, HttpHead head) throws IOException {
    @Nullable Socket master = null;
    Problem problem;
    try {
      master = GatewayMaster.connect(config.master());
      Person person = GatewayMaster.me(master, head.header("Authorization").orElse(""));
      return relayOf(person, socket, master, head);
    } catch (TrainyardException e) {
      problem = e.problem();
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("the master cannot check a token");
      problem = Problem.of(ErrorCode.MASTER_UNAVAILABLE, "The master does not answer; try again.");
    }
    Relay.close(master);
    HttpHead.refuse(socket, problem);
    // Closing with an unread body would reset the connection before the client has the answer.
    var _ = timer.schedule(() -> Relay.abort(socket), REQUEST_MILLIS, TimeUnit.MILLISECONDS);
    socket.shutdownOutput();
    socket.getInputStream().transferTo(OutputStream.nullOutputStream());
    return null;
  }

  private Runnable relayOf(Person person, Socket socket, Socket master, HttpHead head) {
    Semaphore places =
        people.computeIfAbsent(person.name(), name -> new Semaphore(MAX_CONNECTIONS_OF_A_PERSON));
    if (!places.tryAcquire()) {
      throw new TrainyardException(
          ErrorCode.TOO_MANY_STREAMS,
          "A person can have " + MAX_CONNECTIONS_OF_A_PERSON + " connections; close one.");
    }
    return () -> {
      try {
        // A client that has vanished would keep its place after the master has closed.
        relay(socket, master, head.text(), () -> {}, () -> Relay.close(socket));
      } finally {
        places.release();
      }
    };
  }

  /** Sends the answer. Returns the relay to a service, if the request was for one. */
  private @Nullable Runnable answer(Socket socket, GatewayRequest request) throws IOException {
    try {
      if (request.action() == Action.CONNECT) {
        return connect(socket, request);
      }
      MessageLine.write(socket, answerTo(request, socket));
    } catch (GatewayRefusal | TrainyardException e) {
      LOG.atInfo()
          .addKeyValue("from", socket.getRemoteSocketAddress())
          .addKeyValue("request", request)
          .log("refused: {}", e.getMessage());
      MessageLine.write(socket, GatewayAnswer.refused(String.valueOf(e.getMessage())));
    }
    return null;
  }

  private GatewayAnswer answerTo(GatewayRequest request, Socket socket) throws IOException {
    return switch (request.action()) {
      case INVITE -> {
        var limits = request.limits() == null ? InvitationLimits.DEFAULT : request.limits();
        String secret = asHost(request).invite(request.invitee(), limits);
        yield GatewayAnswer.invited(secret);
      }
      case LIST ->
          GatewayAnswer.listed(asHost(request).members().computers(), members.invitations());
      case REVOKE -> {
        asHost(request).members().revoke(String.valueOf(request.name()));
        yield GatewayAnswer.OK;
      }
      case REMOVE -> {
        // Unlike after leaving, an invitation for one computer must not admit it again.
        asHost(request).members().arrived(String.valueOf(request.name()));
        admissions.remove(String.valueOf(request.name()));
        yield GatewayAnswer.OK;
      }
      case JOIN -> GatewayAnswer.joined(join(request, socket));
      case PING -> {
        if (!has(request, config.servicePassword())) {
          String computer = computer(request);
          requireSameVersion(request);
          connections.pinged(computer, request.linkOrUnstated());
        }
        yield GatewayAnswer.reachable(config.services());
      }
      case LEAVE -> {
        admissions.remove(computer(request));
        yield GatewayAnswer.OK;
      }
      case CONNECT -> throw new IllegalStateException("answered elsewhere");
    };
  }

  /** The password and the access token prove nothing, because joined computers know them. */
  private Admissions asHost(GatewayRequest request) {
    if (!has(request, proofOfKey)) {
      throw new GatewayRefusal("Only the sharing computer can invite, list and remove others.");
    }
    requireSameVersion(request);
    return admissions;
  }

  private static void requireSameVersion(GatewayRequest request) {
    Version computer = Version.of(request.version());
    if (!computer.equals(Version.CURRENT)) {
      throw GatewayRefusal.ofVersions(computer, Version.CURRENT);
    }
  }

  private Membership join(GatewayRequest request, Socket socket) throws IOException {
    // This is checked first, so that strangers learn nothing and a wrong token is named as such.
    var _ = members.invitedPerson(request.secret());
    requireSameVersion(request);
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
    return admissions.join(request.secret(), name);
  }

  private Runnable connect(Socket socket, GatewayRequest request) throws IOException {
    String computer = computer(request);
    requireSameVersion(request);
    members.arrived(computer);
    Socket service = open(String.valueOf(request.name()));
    try {
      MessageLine.write(socket, GatewayAnswer.OK);
    } catch (IOException e) {
      Relay.close(service);
      throw e;
    }
    return () -> {
      connections.opened(computer, request.linkOrUnstated(), socket);
      try {
        // A removal since the check above has not seen this connection.
        if (members.computer(request.secret()).isEmpty()) {
          Relay.abort(socket);
        }
        relay(socket, service, "", () -> connections.heard(computer), () -> {});
      } finally {
        connections.closed(computer, socket);
      }
    };
  }

  private Socket open(String service) {
    String address = config.routeTo(service);
    if (address == null) {
      throw new GatewayRefusal("The cluster has no service " + service + ".");
    }
    try {
      return GatewayMaster.connect(address);
    } catch (IOException e) {
      throw new GatewayRefusal(service + " does not answer.");
    }
  }

  /** Sends the service what has been read for it, and then the rest of the connection. */
  private void relay(Socket socket, Socket service, String read, Runnable heard, Runnable ended) {
    try {
      service.setSoTimeout(0);
      service.getOutputStream().write(read.getBytes(ISO_8859_1));
      Relay.run(socket, service, threads, heard, ended);
    } catch (IOException | RejectedExecutionException e) {
      LOG.atDebug().setCause(e).log("a connection could not be forwarded");
      Relay.close(socket);
      Relay.close(service);
    }
  }

  private String computer(GatewayRequest request) {
    return members.computer(request.secret()).orElseThrow(() -> new GatewayRefusal(NO_MEMBER));
  }

  /** The time that a comparison of hashes takes tells nothing of the secret. */
  private static boolean has(GatewayRequest request, String secret) {
    return Secrets.hash(request.secret()).equals(Secrets.hash(secret));
  }
}
