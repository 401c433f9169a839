package io.trainyard.localcluster.sharing;

import io.trainyard.contract.api.Version;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.localcluster.sharing.GatewayRequest.Action;
import io.trainyard.system.file.Digests;
import io.trainyard.system.tls.PinnedCertificate;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketException;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the gateway of a cluster, each on a connection of its own. Later connections
 * resume the TLS session of an earlier one, which saves the signatures. Thread-safe.
 */
public final class GatewayClient {
  private static final int TIMEOUT_MILLIS = 5_000;

  private static final Set<Action> CHANGES =
      Set.of(Action.INVITE, Action.REVOKE, Action.REMOVE, Action.JOIN);

  private final String host;
  private final int port;
  private final SSLSocketFactory sockets;

  /**
   * @param fingerprint identifies the certificate that the gateway must have
   */
  public GatewayClient(String host, int port, String fingerprint) {
    this(host, port, PinnedCertificate.socketsFor(fingerprint));
  }

  GatewayClient(String host, int port, SSLSocketFactory sockets) {
    this.host = host;
    this.port = port;
    this.sockets = sockets;
  }

  public String host() {
    return host;
  }

  /** Returns this client if the gateway with the right certificate answers. Sends no secret. */
  GatewayClient probe() throws IOException {
    return exchange(socket -> this);
  }

  @FunctionalInterface
  public interface Call<C, T> {
    T on(C connection) throws IOException;
  }

  /** A person whom an invitation adds or changes. */
  public record Invitee(String person, PersonRequest request, boolean lends) {}

  /**
   * Returns the secret of an invitation; without a person, it is for the host's own computer or a
   * room.
   */
  public String invite(String proof, @Nullable Invitee invitee, InvitationLimits limits)
      throws IOException {
    return required(send(GatewayRequest.invite(proof, invitee, limits)).secret());
  }

  public List<OpenInvitation> invitations(String proof) throws IOException {
    return Objects.requireNonNullElse(send(Action.LIST, proof, null).invitations(), List.of());
  }

  public void revoke(String proof, String invitationId) throws IOException {
    var _ = send(Action.REVOKE, proof, invitationId);
  }

  public List<JoinedComputer> computers(String proof) throws IOException {
    return Objects.requireNonNullElse(send(Action.LIST, proof, null).computers(), List.of());
  }

  public void remove(String proof, String computer) throws IOException {
    var _ = send(Action.REMOVE, proof, computer);
  }

  /** Returns whose token this is; throws the master's refusal as a {@code TrainyardException}. */
  public Person me(String token) throws IOException {
    return exchange(socket -> GatewayMaster.me(socket, "Bearer " + token));
  }

  /** Returns the hash of the gateway's public key, as curl's {@code --pinnedpubkey} takes it. */
  public String publicKeyPin() throws IOException {
    Certificate own =
        exchange(socket -> ((SSLSocket) socket).getSession().getPeerCertificates()[0]);
    byte[] hash = Digests.sha256().digest(own.getPublicKey().getEncoded());
    return "sha256//" + Base64.getEncoder().encodeToString(hash);
  }

  public Membership join(String secret, String computer) throws IOException {
    return required(send(Action.JOIN, secret, computer).membership());
  }

  private static <T> T required(@Nullable T part) throws IOException {
    return Optional.ofNullable(part).orElseThrow(() -> new IOException("the answer is empty"));
  }

  /** Returns the current addresses of the services on the sharing computer. */
  public Map<String, String> ping(String secret) throws IOException {
    return Objects.requireNonNullElse(send(Action.PING, secret, null).services(), Map.of());
  }

  /** Keeps a link alive. Returns the address of this computer from which it has got through. */
  InetAddress ping(String secret, String link) throws IOException {
    byte[] request = MessageLine.of(GatewayRequest.of(Action.PING, secret, null, link));
    return exchange(socket -> {
      var _ = send(socket, request);
      return socket.getLocalAddress();
    });
  }

  public void leave(String secret) throws IOException {
    var _ = send(Action.LEAVE, secret, null);
  }

  Socket connect(String secret, String service, String link) throws IOException {
    byte[] request = MessageLine.of(GatewayRequest.of(Action.CONNECT, secret, service, link));
    Socket socket = open();
    try {
      var _ = send(socket, request);
      socket.setSoTimeout(0);
      return socket;
    } catch (IOException | GatewayRefusal e) {
      socket.close();
      throw e;
    }
  }

  private GatewayAnswer send(Action action, String secret, @Nullable String name)
      throws IOException {
    return send(GatewayRequest.of(action, secret, name, null));
  }

  private GatewayAnswer send(GatewayRequest message) throws IOException {
    if (CHANGES.contains(message.action())) {
      // An older gateway would carry out the request, so a harmless one goes first.
      byte[] probe =
          MessageLine.of(
              new GatewayRequest(Action.PING, "", Version.CURRENT.text(), null, null, null, null));
      requireVersionCheck(exchange(socket -> ask(socket, probe)));
    }
    // The request is built before the gateway's time limit starts, because that loads many classes.
    byte[] request = MessageLine.of(message);
    return exchange(socket -> {
      // The gateway may have to wait for a busy master, and a second JOIN needs another place.
      socket.setSoTimeout(message.action() == Action.PING ? TIMEOUT_MILLIS : 35_000);
      return send(socket, request);
    });
  }

  private <T> T exchange(Call<Socket, T> exchange) throws IOException {
    try {
      return once(exchange);
    } catch (ConnectException | NoRouteToHostException e) {
      throw e;
    } catch (SocketException | SSLException | EOFException e) {
      // A busy computer may not finish its first handshake within the gateway's time limit.
      try {
        return once(exchange);
      } catch (GatewayRefusal refusal) {
        // The first request may have used the token up.
        e.addSuppressed(refusal);
        throw e;
      }
    }
  }

  private <T> T once(Call<Socket, T> exchange) throws IOException {
    try (Socket socket = open()) {
      return exchange.on(socket);
    }
  }

  private static GatewayAnswer ask(Socket socket, byte[] request) throws IOException {
    socket.getOutputStream().write(request);
    return MessageLine.read(socket, GatewayAnswer.class);
  }

  private static void requireVersionCheck(GatewayAnswer answer) {
    if (answer.checksVersion() == null) {
      throw GatewayRefusal.ofVersions(Version.CURRENT, Version.UNSTATED);
    }
  }

  private static GatewayAnswer send(Socket socket, byte[] request) throws IOException {
    GatewayAnswer answer = ask(socket, request);
    if (answer.services() != null) {
      // The answer to a ping, which precedes all connections of a joined computer.
      requireVersionCheck(answer);
    }
    if (answer.problem() != null) {
      throw new GatewayRefusal(answer.problem());
    }
    return answer;
  }

  private Socket open() throws IOException {
    Socket plain = new Socket();
    try {
      plain.setSoTimeout(TIMEOUT_MILLIS);
      plain.setTcpNoDelay(true);
      plain.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
      SSLSocket socket = (SSLSocket) sockets.createSocket(plain, host, port, true);
      socket.startHandshake();
      return socket;
    } catch (IOException e) {
      plain.close();
      throw e;
    }
  }
}
