package io.trainyard.localcluster.sharing;

import io.trainyard.localcluster.sharing.GatewayRequest.Action;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Sends requests to the gateway of a cluster, each on a connection of its own. Thread-safe. */
public final class GatewayClient {
  private static final int TIMEOUT_MILLIS = 5_000;

  private final String host;
  private final int port;
  private final SSLSocketFactory sockets;

  /**
   * @param fingerprint of the certificate that the gateway must have
   */
  public GatewayClient(String host, int port, String fingerprint) {
    this.host = host;
    this.port = port;
    this.sockets = PinnedCertificate.socketsFor(fingerprint);
  }

  /** Returns the secret of a token for one more computer. */
  public String invite(String servicePassword) throws IOException {
    String secret = send(Action.INVITE, servicePassword, null).secret();
    if (secret == null) {
      throw new IOException("the gateway sent no token");
    }
    return secret;
  }

  /** Joins the cluster with the secret of a token. */
  public Membership join(String secret, String computer) throws IOException {
    Membership membership = send(Action.JOIN, secret, computer).membership();
    if (membership == null) {
      throw new IOException("the gateway sent no membership");
    }
    return membership;
  }

  /** Returns the current addresses of the services on the sharing computer. */
  public Map<String, String> ping(String secret) throws IOException {
    Map<String, String> services = send(Action.PING, secret, null).services();
    return services == null ? Map.of() : services;
  }

  public void leave(String secret) throws IOException {
    var unused = send(Action.LEAVE, secret, null);
  }

  /** Opens a connection to a service of the cluster. */
  Socket connect(String secret, String service) throws IOException {
    Socket socket = open();
    try {
      var unused = send(socket, new GatewayRequest(Action.CONNECT, secret, service));
      socket.setSoTimeout(0);
      return socket;
    } catch (IOException | GatewayRefusal e) {
      socket.close();
      throw e;
    }
  }

  private GatewayAnswer send(Action action, String secret, @Nullable String name)
      throws IOException {
    try (Socket socket = open()) {
      return send(socket, new GatewayRequest(action, secret, name));
    }
  }

  private static GatewayAnswer send(Socket socket, GatewayRequest request) throws IOException {
    MessageLine.write(socket, request);
    GatewayAnswer answer = MessageLine.read(socket, GatewayAnswer.class);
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
