import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Connects to the cluster that the system properties name. */
final class Cluster {
  private Cluster() {}

  static TrainyardClient connect() throws IOException {
    String header = Files.readString(Path.of(System.getProperty("authHeader"))).strip();
    String token = header.substring(header.lastIndexOf(' ') + 1);
    URI master = URI.create(System.getProperty("master"));
    return new TrainyardClient(ClientConfig.of(List.of(master), token));
  }
}
