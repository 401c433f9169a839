package io.trainyard.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.tls.Fingerprint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PinnedCertificateTest {
  private static final char[] PASSWORD = "password".toCharArray();
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @Test
  void onlyTheFingerprintDecidesWhetherAServerIsTrusted(@TempDir Path folder) throws Exception {
    KeyStore keys = newKey(folder.resolve("key.p12"));
    HttpsServer server = serve(keys);
    try {
      String fingerprint = Fingerprint.of(keys.getCertificate("mykey"));
      assertThat(metrics(server, fingerprint)).isEqualTo("up");
      assertThatThrownBy(() -> metrics(server, Fingerprint.of(new byte[1])))
          .isInstanceOfSatisfying(
              TrainyardException.class,
              refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.UNAUTHORIZED));
    } finally {
      server.stop(0);
    }
  }

  private static String metrics(HttpsServer server, String fingerprint) {
    URI address = URI.create("https://127.0.0.1:" + server.getAddress().getPort());
    ClientConfig config = new ClientConfig(List.of(address), "", LIMIT, LIMIT, fingerprint);
    return new TrainyardClient(config).cluster().metrics();
  }

  /** Like that of a cluster, the certificate does not name the address. */
  private static KeyStore newKey(Path store) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-keystore", store.toString()));
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=trainyard"));
    command.addAll(List.of("-storepass", new String(PASSWORD)));
    Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(keytool.getInputStream().readAllBytes(), UTF_8);
    assertThat(keytool.waitFor()).as(output).isZero();
    return KeyStore.getInstance(store.toFile(), PASSWORD);
  }

  private static HttpsServer serve(KeyStore keys) throws Exception {
    KeyManagerFactory own = KeyManagerFactory.getInstance("PKIX");
    own.init(keys, PASSWORD);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(own.getKeyManagers(), null, null);
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 2);
          exchange.getResponseBody().write("up".getBytes(UTF_8));
          exchange.close();
        });
    server.start();
    return server;
  }
}
