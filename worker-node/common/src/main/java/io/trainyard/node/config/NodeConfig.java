package io.trainyard.node.config;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithConverter;
import io.smallrye.config.WithDefault;
import io.trainyard.contract.dataset.MnistFileName;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * All settings of a node. The name of a setting is its path in this interface, such as {@code
 * trainyard.http.port}. Its environment variable is the name in capitals with underscores, such as
 * {@code TRAINYARD_HTTP_PORT}. Immutable.
 */
@ConfigMapping(prefix = NodeConfig.PREFIX)
public interface NodeConfig {
  String PREFIX = "trainyard";

  @WithDefault("master")
  Role role();

  /** The node's name, unique in the cluster; default {@code master} or {@code worker-1}. */
  @WithConverter(Converters.NodeName.class)
  String nodeId();

  /** The name of the computer, which several workers can share. */
  Optional<String> computer();

  /** The most threads that compute at a time; by default the cores that the process may use. */
  @WithConverter(Converters.PositiveCount.class)
  Optional<Integer> threads();

  /** A file through which all nodes that name it share the limit of {@link #threads}. */
  @WithConverter(Converters.FolderPath.class)
  Optional<Path> threadsFile();

  /** The user's Trainyard folder; default {@code ~/.trainyard}. */
  @WithConverter(Converters.FolderPath.class)
  Path home();

  /** The folder for this node's uploads and caches; by default below {@code home}. */
  @WithConverter(Converters.FolderPath.class)
  Path dataDir();

  /** The folder of the embedded mode. If it is set, the node uses no Kafka, Cassandra or Redis. */
  @WithConverter(Converters.FolderPath.class)
  Optional<Path> embeddedDir();

  /**
   * A file that a master keeps while it has work, for a supervisor that then starts a worker. Such
   * a worker skips its warm-up.
   */
  @WithConverter(Converters.FolderPath.class)
  Optional<Path> demandFile();

  /** A folder that contains MNIST's four IDX files. */
  @WithConverter(Converters.FolderPath.class)
  Optional<Path> mnistDir();

  /** A folder that contains files of pretrained encoders, under any names. */
  @WithConverter(Converters.FolderPath.class)
  Optional<Path> weightsDir();

  @WithDefault("token")
  AuthMode auth();

  /** The file with the access token, created if missing; default {@code home/token}. */
  @WithConverter(Converters.FolderPath.class)
  Path tokenFile();

  Http http();

  Kafka kafka();

  Cassandra cassandra();

  Redis redis();

  Master master();

  Worker worker();

  Mnist mnist();

  Retention retention();

  interface Http {
    @WithDefault("127.0.0.1")
    String host();

    /** The port; default 5000 for a master and 8000 for a worker. 0 means any free port. */
    @WithConverter(Converters.Port.class)
    int port();

    @WithDefault("loopback")
    Exposure exposure();

    /** Additional host names: {@code name} with this node's port, or {@code name:port}. */
    Optional<List<String>> allowedHosts();

    /** The URL at which other nodes reach this node; by default made from host and port. */
    @WithConverter(Converters.Url.class)
    Optional<URI> advertisedUrl();

    /** The path of curl's header file in 401 responses; by default in {@code home}. */
    Optional<String> curlHeaderFile();

    @WithDefault("4294967296")
    @WithConverter(Converters.PositiveByteCount.class)
    long uploadMaxBytes();

    @WithDefault("500")
    @WithConverter(Converters.PositiveCount.class)
    int maxStreams();
  }

  interface Kafka {
    @WithDefault("127.0.0.1:9092")
    List<@WithConverter(Converters.Address.class) HostPort> bootstrap();

    /** Kafka's id of the cluster. If it is set, the node joins no other cluster. */
    Optional<String> clusterId();

    /**
     * A file with more settings for Kafka clients, such as those for a login or TLS. Control
     * centers get them, too.
     */
    @WithConverter(Converters.ClientProperties.class)
    Optional<KafkaClientProperties> configFile();

    /** The brokers' addresses for programs outside the cluster; default {@code bootstrap}. */
    Optional<List<@WithConverter(Converters.Address.class) HostPort>> advertised();
  }

  interface Cassandra {
    @WithDefault("127.0.0.1:9042")
    List<@WithConverter(Converters.Address.class) HostPort> contactPoints();

    @WithDefault("datacenter1")
    String datacenter();

    @WithDefault("1")
    @WithConverter(Converters.PositiveCount.class)
    int replicationFactor();

    /** The user name with which the node logs in, if Cassandra needs one. */
    Optional<String> username();

    Optional<String> password();
  }

  interface Redis {
    @WithDefault("redis://127.0.0.1:6379")
    @WithConverter(Converters.RedisUri.class)
    URI uri();

    @WithDefault("any")
    RedisOwner owner();
  }

  /** The masters to which a worker forwards requests. */
  interface Master {
    @WithDefault("http://127.0.0.1:5000")
    List<@WithConverter(Converters.Url.class) URI> urls();
  }

  /** How a worker reads datasets. */
  interface Worker {
    /**
     * The maximum size in bytes of a dataset that is held in memory; larger ones are streamed. The
     * default is two fifths of the heap but at most 1 GiB; 0 streams every dataset.
     */
    @WithConverter(Converters.ByteCount.class)
    Optional<Long> heldBytes();

    /** The number of 5 MB chunks among which the items of a streamed dataset are shuffled. */
    @WithDefault("32")
    @WithConverter(Converters.PositiveCount.class)
    int windowChunks();
  }

  /** How long a master lets the cluster keep data that it no longer needs. */
  interface Retention {
    /** How long the model and the checkpoint of a deleted run stay in Cassandra. */
    @WithDefault("1440")
    @WithConverter(Converters.RetentionMinutes.class)
    int deletedRunMinutes();

    /** The longest retention of Kafka's topics other than the journal. */
    @WithConverter(Converters.RetentionMinutes.class)
    Optional<Integer> topicMinutes();
  }

  /** The download of MNIST, which a master uses if no folder contains it. */
  interface Mnist {
    /** URLs of folders that contain the four compressed files, tried in order. */
    @WithDefault(MnistFileName.USUAL_MIRRORS)
    List<@WithConverter(Converters.FolderUrl.class) URI> mirrors();
  }
}
