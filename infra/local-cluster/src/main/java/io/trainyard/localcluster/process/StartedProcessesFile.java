package io.trainyard.localcluster.process;

import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.home.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the started processes in a file, so that the next start finds those that a crash left.
 * Not thread-safe.
 */
public final class StartedProcessesFile {
  private static final Logger LOG = LoggerFactory.getLogger(StartedProcessesFile.class);

  private final Path file;
  private final Map<String, ProcessIdentity> entries = new TreeMap<>();

  /** The content of the file: the process of each service, by the service's name. */
  record Content(Map<String, ProcessIdentity> processes) {
    Content {
      processes = Map.copyOf(processes);
    }
  }

  public StartedProcessesFile(Path file) {
    this.file = file;
  }

  /** The processes that an earlier cluster recorded as started and not as ended. */
  public static List<ProcessIdentity> read(Path file) throws IOException {
    if (!Files.exists(file)) {
      return List.of();
    }
    return List.copyOf(Json.read(Files.readAllBytes(file), Content.class).processes().values());
  }

  public void started(String service, long pid) throws IOException {
    ProcessIdentity identity = ProcessIdentity.of(pid).orElse(null);
    if (identity == null) {
      LOG.atDebug().addKeyValue("service", service).log("exited before it could be recorded");
      return;
    }
    entries.put(service, identity);
    write();
  }

  public void ended(String service) throws IOException {
    entries.remove(service);
    write();
  }

  private void write() throws IOException {
    PrivateFile.write(file, Json.text(new Content(entries)) + "\n");
  }
}
