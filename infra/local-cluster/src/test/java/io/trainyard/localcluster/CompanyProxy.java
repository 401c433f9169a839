package io.trainyard.localcluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.install.CurrentJava;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.slf4j.LoggerFactory;

/**
 * A proxy on loopback that opens TLS with a certificate of its own authority, as those of companies
 * do. It answers for {@link #SITE} itself, which no one else can reach.
 */
public final class CompanyProxy implements AutoCloseable {
  public static final String SITE = "https://mirror.test";
  private static final char[] PASSWORD = "password".toCharArray();

  /** What the site offers, by path and query. */
  public final Map<String, byte[]> files = new ConcurrentHashMap<>();

  /** The paths that clients have asked for. */
  public final List<String> requests = new CopyOnWriteArrayList<>();

  private final ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final SSLContext tls = SSLContext.getInstance("TLS");
  private final Path authority;
  private final String login;

  /**
   * @param login user and password with a colon between them; empty if the proxy needs none
   */
  public CompanyProxy(Path folder, String login) throws Exception {
    this.login = login;
    Path store = folder.resolve("keys.p12");
    newKey(store, "-alias authority -dname CN=authority -ext bc:c");
    newKey(store, "-alias site -dname CN=mirror.test -ext san=dns:mirror.test -signer authority");
    KeyStore keys = KeyStore.getInstance(store.toFile(), PASSWORD);
    String text =
        Base64.getMimeEncoder().encodeToString(keys.getCertificate("authority").getEncoded());
    authority = folder.resolve("company authority.pem");
    Files.writeString(
        authority, "-----BEGIN CERTIFICATE-----\n" + text + "\n-----END CERTIFICATE-----\n");
    keys.deleteEntry("authority");
    KeyManagerFactory own = KeyManagerFactory.getInstance("PKIX");
    own.init(keys, PASSWORD);
    tls.init(own.getKeyManagers(), null, null);
    threads.execute(this::acceptAll);
  }

  private static void newKey(Path store, String options) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(CurrentJava.path().resolveSibling("keytool").toString());
    command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-keystore", store.toString()));
    command.addAll(List.of(("-genkeypair -keyalg EC -storepass password " + options).split(" ")));
    Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(keytool.getInputStream().readAllBytes(), UTF_8);
    assertThat(keytool.waitFor()).as(output).isZero();
  }

  public String hostAndPort() {
    return "127.0.0.1:" + socket.getLocalPort();
  }

  public String authorityFile() {
    return authority.toString();
  }

  private void acceptAll() {
    try {
      while (true) {
        Socket connection = socket.accept();
        threads.execute(() -> serve(connection));
      }
    } catch (IOException e) {
      LoggerFactory.getLogger(getClass()).debug("The proxy is closed", e);
    }
  }

  private void serve(Socket connection) {
    try (connection) {
      String expected = "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
      if (!head(connection).contains(expected) && !login.isEmpty()) {
        answer(connection, "407 Login\r\nProxy-Authenticate: Basic realm=\"x\"", new byte[0]);
        return;
      }
      connection.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
      try (Socket opened = tls.getSocketFactory().createSocket(connection, null, true)) {
        String request = head(opened);
        if (request.contains(expected)) {
          answer(opened, "400 The site has received the login of the proxy", new byte[0]);
          return;
        }
        String path = request.replaceFirst("(?s)\\S+ (\\S+).*", "$1");
        requests.add(path);
        answer(
            opened,
            files.containsKey(path) ? "200 OK" : "404 Missing",
            files.getOrDefault(path, new byte[0]));
      }
    } catch (IOException e) {
      LoggerFactory.getLogger(getClass()).debug("The client has left", e);
    }
  }

  private static String head(Socket connection) throws IOException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8));
    StringBuilder head = new StringBuilder();
    for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
      head.append(line).append('\n');
    }
    return head.toString();
  }

  private static void answer(Socket connection, String status, byte[] body) throws IOException {
    String head = "HTTP/1.1 " + status + "\r\nConnection: close\r\nContent-Length: " + body.length;
    connection.getOutputStream().write((head + "\r\n\r\n").getBytes(UTF_8));
    connection.getOutputStream().write(body);
  }

  @Override
  public void close() throws IOException {
    socket.close();
    threads.shutdown();
  }
}
