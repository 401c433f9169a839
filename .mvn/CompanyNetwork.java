import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.security.Security;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Writes settings.xml and authorities.jks into a folder, because Maven reads neither HTTPS_PROXY
 * nor SSL_CERT_FILE nor the system's certificates. It runs before anything is built, so it cannot
 * use io.trainyard.contract.download, whose rules it follows.
 */
public final class CompanyNetwork {
  private static final Pattern PROXY =
      Pattern.compile(
          "(?i)(?:http://)?(?:(?<user>[^:]*)(?::(?<password>(?!//).*))?@)?"
              + "(?<host>[\\w.-]+|\\[[0-9a-f:.]+])(?::(?<port>\\d{1,5}))?/?");

  public static void main(String[] arguments) throws Exception {
    Path folder = Files.createDirectories(Path.of(arguments[0]));
    // A temporary file is private, as the password needs; the move protects builds that run now.
    Path part = Files.createTempFile(folder, "part", null);
    Files.writeString(part, settings(proxy("https") + proxy("http")));
    Files.move(part, folder.resolve("settings.xml"), StandardCopyOption.ATOMIC_MOVE);
    part = Files.createTempFile(folder, "part", null);
    try (OutputStream out = Files.newOutputStream(part)) {
      authorities().store(out, "changeit".toCharArray());
    }
    Files.move(part, folder.resolve("authorities.jks"), StandardCopyOption.ATOMIC_MOVE);
  }

  /** These replace Maven's global settings, which contain only the mirror. */
  private static String settings(String proxies) {
    return """
        <settings>
          <proxies>%s</proxies>
          <mirrors><mirror>
            <id>maven-default-http-blocker</id><mirrorOf>external:http:*</mirrorOf>
            <url>http://0.0.0.0/</url><blocked>true</blocked>
          </mirror></mirrors>
        </settings>
        """
        .formatted(proxies);
  }

  private static String proxy(String scheme) {
    String value = variable(scheme + "_proxy");
    if (value.isEmpty()) {
      return "";
    }
    Matcher parts = PROXY.matcher(value);
    if (!parts.matches()) {
      warn(
          scheme.toUpperCase(Locale.ROOT)
              + "_PROXY is not an address such as http://user:password@proxy.example:8080.");
      return "";
    }
    return "<proxy>"
        + element("id", "environment-" + scheme)
        + element("protocol", scheme)
        + element("host", parts.group("host"))
        + element("port", Objects.requireNonNullElse(parts.group("port"), "80"))
        + element("username", decode(parts.group("user")))
        + element("password", decode(parts.group("password")))
        + element("nonProxyHosts", exemptHosts())
        + "</proxy>";
  }

  private static String exemptHosts() {
    return Stream.of(variable("no_proxy").split("[,\\s]+"))
        .map(entry -> entry.replaceFirst("^\\*?\\.", "").replaceFirst(":\\d+$", ""))
        .filter(domain -> domain.matches("[\\w.*-]+"))
        .map(domain -> domain + "|*." + domain)
        .collect(Collectors.joining("|"));
  }

  private static String decode(String text) {
    String escaped = Objects.requireNonNullElse(text, "").replaceAll("%(?!\\p{XDigit}{2})", "%25");
    return URLDecoder.decode(escaped.replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  private static String element(String name, String text) {
    String escaped = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    return text.isEmpty() ? "" : "<%s>%s</%1$s>".formatted(name, escaped);
  }

  private static KeyStore authorities() throws Exception {
    TrustManagerFactory ofJava = TrustManagerFactory.getInstance("PKIX");
    ofJava.init((KeyStore) null);
    List<Certificate> all = new ArrayList<>();
    Collections.addAll(all, ((X509TrustManager) ofJava.getTrustManagers()[0]).getAcceptedIssuers());
    String named = variable("SSL_CERT_FILE");
    try {
      all.addAll(named.isEmpty() ? List.of() : read(Path.of(named)));
    } catch (Exception e) {
      warn("SSL_CERT_FILE names " + named + ", which is not a readable file of certificates.");
    }
    try {
      addOfSystem(all);
    } catch (Exception e) {
      System.err.println("The system's certificates cannot be read: " + e);
    }
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    for (Certificate authority : all) {
      store.setCertificateEntry("authority-" + store.size(), authority);
    }
    return store;
  }

  private static void addOfSystem(List<Certificate> all) throws Exception {
    for (String file :
        List.of("ssl/certs/ca-certificates.crt", "pki/tls/certs/ca-bundle.crt", "ssl/ca-bundle.pem")) {
      if (Files.isReadable(Path.of("/etc", file))) {
        all.addAll(read(Path.of("/etc", file)));
      }
    }
    for (String type : List.of("Windows-ROOT", "KeychainStore")) {
      if (Security.getProviders("KeyStore." + type) != null) {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        for (String alias : Collections.list(store.aliases())) {
          if (store.isCertificateEntry(alias)) {
            all.add(store.getCertificate(alias));
          }
        }
      }
    }
  }

  private static List<Certificate> read(Path file) throws Exception {
    try (InputStream in = Files.newInputStream(file)) {
      return List.copyOf(CertificateFactory.getInstance("X.509").generateCertificates(in));
    }
  }

  /** Lower case comes first, as in curl. */
  private static String variable(String name) {
    return Stream.of(name, name.toUpperCase(Locale.ROOT))
        .map(spelling -> System.getenv().getOrDefault(spelling, "").strip())
        .filter(value -> !value.isEmpty())
        .findFirst()
        .orElse("");
  }

  /** No reason to stop: Maven may have a proxy of its own, or need no download. */
  private static void warn(String why) {
    System.err.println(why + " The build does not use it.");
  }
}
