package io.trainyard.node.config;

import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.io.Reader;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Loads a node's settings from, in order of precedence, the command line, the environment, a file,
 * and the defaults. Unknown or invalid settings prevent the start.
 */
public final class ConfigLoader {
  private static final int FILE_RANK = 100;
  private static final int ENVIRONMENT_RANK = 200;
  private static final int FLAG_RANK = 300;

  private final SettingNames names = new SettingNames();

  /**
   * Loads the settings.
   *
   * @param environment the environment variables, of which only {@code TRAINYARD_*} are used
   * @throws ConfigException with one sentence that names the invalid setting
   */
  public NodeConfig load(NodeFlags flags, Map<String, String> environment) {
    Map<String, String> fromFile = new TreeMap<>();
    flags.file().ifPresent(file -> fromFile.putAll(readFile(file)));
    Map<String, String> fromEnvironment = fromEnvironment(environment);
    Map<String, String> fromFlags = new TreeMap<>(flags.settings());
    flags.file().ifPresent(file -> checkKnown(fromFile, "the file " + file));
    checkKnown(fromFlags, "--set");

    Map<String, String> merged = new HashMap<>(fromFile);
    merged.putAll(fromEnvironment);
    merged.putAll(fromFlags);
    SmallRyeConfigBuilder builder =
        new SmallRyeConfigBuilder()
            .withMapping(NodeConfig.class)
            .withConverter(Role.class, FILE_RANK, Converters.ofEnum(Role.class))
            .withConverter(AuthMode.class, FILE_RANK, Converters.ofEnum(AuthMode.class))
            .withConverter(Exposure.class, FILE_RANK, Converters.ofEnum(Exposure.class))
            .withConverter(RedisOwner.class, FILE_RANK, Converters.ofEnum(RedisOwner.class))
            .withDefaultValues(derivedDefaults(merged))
            .withSources(
                new PropertiesConfigSource(fromFile, "file", FILE_RANK),
                new PropertiesConfigSource(fromEnvironment, "environment", ENVIRONMENT_RANK),
                new PropertiesConfigSource(fromFlags, "flags", FLAG_RANK));
    NodeConfig config = map(builder, merged);
    checkSecure(config);
    return config;
  }

  private static NodeConfig map(SmallRyeConfigBuilder builder, Map<String, String> merged) {
    try {
      SmallRyeConfig config = builder.build();
      return config.getConfigMapping(NodeConfig.class);
    } catch (ConfigValidationException e) {
      throw new ConfigException(describe(e, merged), e);
    } catch (IllegalArgumentException e) {
      throw new ConfigException("A setting cannot be read: " + e.getMessage() + ".", e);
    }
  }

  private Map<String, String> fromEnvironment(Map<String, String> environment) {
    Map<String, String> found = new TreeMap<>();
    environment.forEach((variable, value) -> {
      if (variable.startsWith(SettingNames.environmentVariable(NodeConfig.PREFIX) + "_")
          && !SettingNames.LOG_LEVELS.contains(variable)) {
        String name = names.byEnvironment().get(variable);
        if (name == null) {
          throw new ConfigException(
              "The environment variable " + variable + " is not a setting of a node.");
        }
        // Compose files may pass on empty variables, which count as not set.
        if (!value.isBlank()) {
          found.put(name, value);
        }
      }
    });
    return found;
  }

  private void checkKnown(Map<String, String> settings, String where) {
    for (String name : settings.keySet()) {
      if (!names.contains(name)) {
        throw new ConfigException(
            name
                + " (in "
                + where
                + ") is not a setting of a node; did you mean "
                + names.nearest(name)
                + "?");
      }
    }
  }

  private static Map<String, String> readFile(Path file) {
    try {
      return readProperties(file);
    } catch (IOException | IllegalArgumentException e) {
      throw new ConfigException("Cannot read the file " + file + " (--config): " + e + ".", e);
    }
  }

  static Map<String, String> readProperties(Path file) throws IOException {
    Properties read = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      read.load(reader);
    }
    return read.stringPropertyNames().stream()
        .collect(Collectors.toMap(name -> name, read::getProperty));
  }

  /** Defaults that depend on other settings. {@link NodeConfig} contains the constant ones. */
  private static Map<String, String> derivedDefaults(Map<String, String> given) {
    boolean worker =
        "worker".equals(given.getOrDefault("trainyard.role", "").strip().toLowerCase(Locale.ROOT));
    String nodeId = worker ? "worker-1" : "master";
    Path home =
        Path.of(
            given.getOrDefault(
                "trainyard.home",
                Path.of(System.getProperty("user.home"), ".trainyard").toString()));
    return Map.of(
        "trainyard.http.port", worker ? "8000" : "5000",
        "trainyard.node-id", nodeId,
        "trainyard.home", home.toString(),
        "trainyard.token-file", home.resolve("token").toString(),
        "trainyard.data-dir",
            home.resolve("node")
                .resolve(given.getOrDefault("trainyard.node-id", nodeId))
                .toString());
  }

  private static String describe(ConfigValidationException failure, Map<String, String> given) {
    String problem = failure.getProblem(0).getMessage();
    for (Map.Entry<String, String> setting : given.entrySet()) {
      if (problem.contains(setting.getKey())) {
        return setting.getKey()
            + " cannot be \""
            + EffectiveConfig.maskPassword(setting.getValue())
            + "\": "
            + reason(problem)
            + ".";
      }
    }
    return "The settings are incomplete: " + reason(problem) + ".";
  }

  /** Removes the prefixes that the configuration library adds. */
  private static String reason(String problem) {
    return problem
        .replaceFirst("(?s)^.*whilst being converted ", "")
        .replaceFirst("(?s)^.*SRCFG\\d+: ", "");
  }

  /** Rejects combinations of settings that are not secure. */
  private static void checkSecure(NodeConfig config) {
    boolean loopback = isLoopback(config.http().host());
    if (!loopback && config.http().exposure() != Exposure.CONTAINER) {
      throw new ConfigException(
          "trainyard.http.host is "
              + config.http().host()
              + ", which other machines can reach. A node must listen on a loopback address such as"
              + " 127.0.0.1, because it does not support TLS; put a TLS proxy in front of it.");
    }
    boolean open = config.auth() == AuthMode.NONE;
    if (open && (!loopback || config.http().exposure() != Exposure.LOOPBACK)) {
      throw new ConfigException(
          "trainyard.auth can be none only if trainyard.http.host is a loopback address and"
              + " trainyard.http.exposure is loopback.");
    }
  }

  private static boolean isLoopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      throw new ConfigException(
          "trainyard.http.host is " + host + ", which is not an address of this machine.", e);
    }
  }
}
