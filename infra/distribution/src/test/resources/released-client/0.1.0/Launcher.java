import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.codec.Json;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs a program against a cluster, and returns its result as JSON. */
public final class Launcher {
  private Launcher() {}

  public static byte[] run(URI master, Path home, String program, String[] arguments)
      throws Exception {
    String header = Files.readString(home.resolve("auth-header")).strip();
    String token = header.substring(header.lastIndexOf(' ') + 1);
    TrainyardClient client = new TrainyardClient(ClientConfig.of(List.of(master), token));
    return Json.bytes(
        Class.forName(program)
            .getDeclaredMethod("run", TrainyardClient.class, String[].class)
            .invoke(null, client, arguments));
  }
}
