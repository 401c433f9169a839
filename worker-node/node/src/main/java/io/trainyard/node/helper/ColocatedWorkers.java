package io.trainyard.node.helper;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The workers that share their cores with this one, because they name the same threads file. Each
 * leaves an empty file in a folder beside it.
 */
public final class ColocatedWorkers {
  private final Path folder;
  private final String clusterId;

  private ColocatedWorkers(Path folder, String clusterId) {
    this.folder = folder;
    this.clusterId = clusterId;
  }

  /**
   * Makes a worker known to the others.
   *
   * @param clusterId a computer may later join another cluster, whose workers have the same ids
   */
  public static ColocatedWorkers join(Path threadsFile, String clusterId, String workerId)
      throws IOException {
    Path folder = threadsFile.resolveSibling(threadsFile.getFileName() + ".workers");
    ColocatedWorkers neighbours = new ColocatedWorkers(folder, clusterId);
    Files.createDirectories(folder);
    Files.write(neighbours.note(workerId), new byte[0]);
    return neighbours;
  }

  public boolean contains(String workerId) {
    return Files.exists(note(workerId));
  }

  private Path note(String workerId) {
    return folder.resolve(URLEncoder.encode(workerId + "@" + clusterId, UTF_8));
  }
}
