package io.trainyard.store.cassandra;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeState;
import com.datastax.oss.driver.api.core.metadata.schema.TableMetadata;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.cassandra.session.CassandraSettings;
import io.trainyard.store.cassandra.session.TableCreationWaiter;
import io.trainyard.system.file.Resources;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keyspace and its tables. The master creates missing ones; workers wait for them. The id of
 * each table is derived from its name, so that two masters that create it at once create the same
 * one.
 */
public record CassandraSchema(CqlSession session, CassandraSettings settings) {
  public static final String KEYSPACE = "trainyard";

  private static final Logger log = LoggerFactory.getLogger(CassandraSchema.class);

  /**
   * Trainyard compresses blobs itself; Cassandra's compression is on only for its checksums, which
   * every read verifies. Read repair is off: between two replicas with equal timestamps it keeps
   * the larger value, which would spread a damaged one. Speculative retry stays on: without it, a
   * read of one copy times out if its node has just died.
   */
  private static final String BLOB_OPTIONS =
      " AND read_repair = 'NONE' AND crc_check_chance = 1.0 AND compression ="
          + " {'class': 'LZ4Compressor', 'chunk_length_in_kb': 64, 'min_compress_ratio': 1.1}";

  /** How long new nodes may take to agree on the schema. */
  private static final Duration AGREEMENT_TIMEOUT = Duration.ofSeconds(20);

  private static final CqlIdentifier COMMENT = CqlIdentifier.fromInternal("comment");
  private static final int REPAIR_TRIES = 3;

  private static final Pattern TABLE = Pattern.compile("CREATE TABLE (\\w+) ([^;]+);");

  /** The columns and keys of each table, by its name. */
  static Map<String, String> tables() {
    Map<String, String> tables = new LinkedHashMap<>();
    TABLE
        .matcher(Resources.text(CassandraSchema.class, "tables.cql"))
        .results()
        .forEach(table -> tables.put(table.group(1), table.group(2)));
    return tables;
  }

  /** Creates missing tables, and then waits until every node that keeps copies knows them. */
  public void create(TableCreationWaiter tableListener) {
    checkFormat();
    markFormat();
    upgradeBlobCompaction();
    if (!missingTables().isEmpty()) {
      createMissing(tableListener);
    }
    if (session.getMetadata().getNodes().size() > 1) {
      nodesUp().forEach(this::createMissedTables);
    }
  }

  private void createMissing(TableCreationWaiter tableListener) {
    if (session.getMetadata().getKeyspace(KEYSPACE).isEmpty()) {
      session.execute(
          ddlStatement(
              "CREATE KEYSPACE IF NOT EXISTS %s WITH replication = {'class': 'NetworkTopologyStrategy', '%s': %d}"
                  .formatted(KEYSPACE, settings.datacenter(), settings.replicas())));
    }
    List<String> missing = missingTables();
    createAll(missing, nodesUp().stream().findFirst());
    log.atInfo().addKeyValue("tables", missing).log("The Cassandra schema was created");
    if (!tableListener.await(this::nodesAgree, AGREEMENT_TIMEOUT)) {
      log.atWarn()
          .addKeyValue("nodes", session.getMetadata().getNodes().values())
          .log("Not every Cassandra node knows the schema yet; a node may be down");
    }
  }

  /**
   * A busy node drops the changes that have waited for 10 s, and may never fetch them. One that
   * does not answer must not stop the master.
   */
  private void createMissedTables(Node node) {
    for (int i = 0; i < REPAIR_TRIES && node.getState() == NodeState.UP; i++) {
      try {
        List<String> missed = tablesMissingOn(node);
        if (!missed.isEmpty()) {
          log.warn("Creating the tables {}, which {} has missed", missed, node.getEndPoint());
          createAll(missed, Optional.of(node));
        }
        return;
      } catch (DriverException | TrainyardException e) {
        log.warn("Cassandra node {} has not confirmed its tables", node.getEndPoint(), e);
      }
    }
  }

  private List<String> tablesMissingOn(Node node) {
    String question = "SELECT table_name FROM system_schema.tables WHERE keyspace_name = ?";
    List<String> missing = new ArrayList<>(tables().keySet());
    session
        .execute(SimpleStatement.newInstance(question, KEYSPACE).setNode(node))
        .forEach(row -> missing.remove(row.getString(0)));
    return missing;
  }

  /** One table is enough to make an older version refuse, and each change takes a second. */
  private void markFormat() {
    if (table("blobs")
        .filter(table -> !TableFormat.COMMENT.equals(table.getOptions().get(COMMENT)))
        .isPresent()) {
      session.execute(
          ddlStatement(
              "ALTER TABLE %s.blobs WITH comment = '%s'".formatted(KEYSPACE, TableFormat.COMMENT)));
    }
  }

  private Optional<TableMetadata> table(String name) {
    return session.getMetadata().getKeyspace(KEYSPACE).flatMap(keyspace -> keyspace.getTable(name));
  }

  /** The table also works without the change, so a failure does not stop the master. */
  private void upgradeBlobCompaction() {
    if (table(BlobCompaction.TABLE).filter(BlobCompaction::isCassandraDefault).isEmpty()) {
      return;
    }
    try {
      session.execute(
          ddlStatement(
              "ALTER TABLE %s.%s WITH %s"
                  .formatted(KEYSPACE, BlobCompaction.TABLE, BlobCompaction.OPTION)));
      log.info("The compaction of blob_parts was changed, so that space is freed sooner");
    } catch (DriverException e) {
      log.warn("The compaction of blob_parts may be unchanged; the next start checks it again", e);
    }
  }

  /**
   * Sends all statements at once to one node, which executes them in turn: most of the time goes
   * into waiting for agreement between the nodes, and this way there is one wait for all.
   */
  private void createAll(List<String> missing, Optional<Node> one) {
    List<CompletableFuture<?>> changes = new ArrayList<>();
    tables()
        .forEach((table, columns) -> {
          if (missing.contains(table)) {
            SimpleStatement change = ddlStatement(createTable(table, columns));
            changes.add(
                session
                    .executeAsync(one.map(change::setNode).orElse(change))
                    .toCompletableFuture());
          }
        });
    CassandraSession.await(CompletableFuture.allOf(changes.toArray(CompletableFuture[]::new)));
  }

  private static SimpleStatement ddlStatement(String ddl) {
    return SimpleStatement.newInstance(ddl).setTimeout(AGREEMENT_TIMEOUT);
  }

  /** Asks each node itself, as one node reports only those that it has met. */
  private boolean nodesAgree() {
    List<Node> up = nodesUp();
    try {
      return up.size() >= settings.replicas()
          && up.stream().map(this::schemaVersion).distinct().count() == 1;
    } catch (DriverException e) {
      log.atDebug().setCause(e).log("A node does not report its schema version yet");
      return false;
    }
  }

  private List<Node> nodesUp() {
    return session.getMetadata().getNodes().values().stream()
        .filter(node -> node.getState() == NodeState.UP)
        .toList();
  }

  private Optional<UUID> schemaVersion(Node node) {
    SimpleStatement question =
        SimpleStatement.newInstance("SELECT schema_version FROM system.local").setNode(node);
    return Optional.ofNullable(session.execute(question).one()).map(row -> row.getUuid(0));
  }

  static String createTable(String table, String columns) {
    UUID id = UUID.nameUUIDFromBytes((KEYSPACE + "." + table).getBytes(StandardCharsets.UTF_8));
    String options =
        switch (table) {
          case "run_logs" ->
              " AND CLUSTERING ORDER BY (attempt DESC, sequence DESC, node_id ASC, at ASC)";
          case "blobs", "embeddings" -> BLOB_OPTIONS;
          case BlobCompaction.TABLE -> BLOB_OPTIONS + " AND " + BlobCompaction.OPTION;
          default -> "";
        };
    return "CREATE TABLE IF NOT EXISTS %s.%s %s WITH ID = %s%s AND comment = '%s'"
        .formatted(KEYSPACE, table, columns, id, options, TableFormat.COMMENT);
  }

  /** Throws UPGRADE_NEEDED if a newer version of Trainyard created or changed the tables. */
  private void checkFormat() {
    session
        .getMetadata()
        .getKeyspace(KEYSPACE)
        .ifPresent(keyspace ->
            keyspace
                .getTables()
                .forEach((name, table) ->
                    TableFormat.check(name.asInternal(), table.getOptions().get(COMMENT))));
  }

  public List<String> missingTables() {
    return tables().keySet().stream().filter(name -> table(name).isEmpty()).toList();
  }

  /** Waits for all tables; throws NOT_READY after the timeout, UPGRADE_NEEDED for newer ones. */
  public void awaitSchema(TableCreationWaiter tableListener, Duration timeout) {
    if (!missingTables().isEmpty()) {
      log.info("Waiting for the master to create the Cassandra schema");
    }
    if (!tableListener.await(() -> missingTables().isEmpty(), timeout)) {
      throw new TrainyardException(
          ErrorCode.NOT_READY,
          "The Cassandra schema is not complete after %d s: is a master running? Missing: %s."
              .formatted(timeout.toSeconds(), missingTables()));
    }
    checkFormat();
  }
}
