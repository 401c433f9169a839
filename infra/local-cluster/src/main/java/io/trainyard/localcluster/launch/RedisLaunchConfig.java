package io.trainyard.localcluster.launch;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceLogin;
import io.trainyard.localcluster.home.PrivateFile;
import io.trainyard.localcluster.install.RedisBinary;
import io.trainyard.system.file.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the command line of Redis as a pure cache: it writes nothing to disk and evicts the least
 * recently used entries first.
 */
record RedisLaunchConfig(LocalClusterConfig config, String searchPath) {
  private static final String MAX_MEMORY = "512mb";

  /**
   * The only commands that nodes, the readiness check and exporters send. Scripts are forbidden,
   * because most vulnerabilities of Redis were in Lua. Containers and Kubernetes have the same
   * list, and Redis 6 must know each name.
   */
  private static final String COMMANDS =
      "-@all +hello +auth +ping +get +set +exists +unlink +expire +pexpire +rpush +lpop +blpop"
          + " +info +config|get +client|setname";

  List<String> command(Service redis) throws IOException {
    List<String> command = new ArrayList<>();
    command.addAll(
        List.of("sh", "-c", Resources.text(getClass(), "until-parent-ends.sh"), "redis"));
    command.add(
        new RedisBinary(searchPath, config.installation(), config.home().folder().resolve("bin"))
            .find()
            .program()
            .toString());
    command.add(usersFile(redis).toString());
    command.addAll(List.of("--port", Integer.toString(config.endpoints().port(redis))));
    command.addAll(List.of("--bind", redis.host(), "--protected-mode", "yes"));
    command.addAll(List.of("--save", "", "--appendonly", "no"));
    command.addAll(List.of("--maxmemory", MAX_MEMORY, "--maxmemory-policy", "allkeys-lru"));
    command.addAll(List.of("--dir", config.folder().scratch(redis).toString()));
    return command;
  }

  /** The users are in a file, because everybody can read the command line of a process. */
  private Path usersFile(Service redis) throws IOException {
    ServiceLogin login = config.folder().login();
    Path file = config.folder().config(redis, "users.conf");
    Path more = config.folder().redisUsersFile();
    PrivateFile.write(
        file,
        "user default off\nuser %s on >%s ~* %s\n"
                .formatted(login.user(), login.password(), COMMANDS)
            + (Files.exists(more) ? Files.readString(more) : ""));
    return file;
  }
}
