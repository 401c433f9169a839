package io.trainyard.localcluster.launch;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceLogin;
import io.trainyard.localcluster.home.PrivateFile;
import io.trainyard.localcluster.install.RedisBinary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the command line of Redis as a pure cache: it writes nothing to disk and evicts the least
 * recently used entries first.
 */
final class RedisLaunchConfig {
  private static final String MAX_MEMORY = "512mb";

  private final LocalClusterConfig config;
  private final String searchPath;

  /**
   * The users of Redis. The forbidden commands would let a client load code into Redis or write
   * files.
   */
  private static final String USERS =
      """
      user default off
      user %s on >%s ~* +@all -@admin +config|get
      """;

  RedisLaunchConfig(LocalClusterConfig config, String searchPath) {
    this.config = config;
    this.searchPath = searchPath;
  }

  List<String> command(Service redis) throws IOException {
    List<String> command = new ArrayList<>();
    command.addAll(List.of("sh", "-c", ConfigTemplateReader.read("until-parent-ends.sh"), "redis"));
    command.add(
        new RedisBinary(searchPath, config.installation(), config.home().folder().resolve("bin"))
            .find()
            .toString());
    command.add(usersFile(redis).toString());
    command.addAll(List.of("--port", Integer.toString(config.endpoints().port(redis))));
    command.addAll(List.of("--bind", redis.host(), "--protected-mode", "yes"));
    command.addAll(List.of("--save", "", "--appendonly", "no"));
    command.addAll(List.of("--maxmemory", MAX_MEMORY, "--maxmemory-policy", "allkeys-lru"));
    command.addAll(List.of("--dir", config.folder().scratch(redis).toString()));
    return command;
  }

  /** A file, because everybody can read the command line of a process. */
  private Path usersFile(Service redis) throws IOException {
    ServiceLogin login = config.folder().login();
    Path file = config.folder().config(redis, "users.conf");
    PrivateFile.write(file, USERS.formatted(login.user(), login.password()));
    return file;
  }
}
