package io.trainyard.store.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.token.TokenView;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.table.StoredJson;
import io.trainyard.store.table.TokenStore;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The predict tokens and the people, by the hashes of their secrets. They are few, so all are in
 * one partition. A revoked token keeps its row, so that a Cassandra node that has missed the change
 * cannot bring it back. Blocking; safe for use by any thread.
 */
public record TokenTable(CassandraSession session) implements TokenStore {
  private static final String PARTITION = "all";
  private static final String SELECT =
      "SELECT hash, description, revoked FROM trainyard.predict_tokens WHERE yard = ?";
  private static final String ADD =
      "UPDATE trainyard.predict_tokens SET description = ? WHERE yard = ? AND hash = ?";
  private static final String REVOKE =
      "UPDATE trainyard.predict_tokens SET revoked = true WHERE yard = ? AND hash = ?";

  @Override
  public void add(String hash, TokenView token) {
    session.writeAndWait(ADD, Json.text(token), PARTITION, hash);
  }

  @Override
  public void revoke(String hash) {
    session.writeAndWait(REVOKE, PARTITION, hash);
  }

  @Override
  public Content read() {
    Map<String, TokenView> valid = new HashMap<>();
    Set<String> revoked = new HashSet<>();
    for (Row row : session.readAndWait(SELECT, PARTITION).value()) {
      String hash = Objects.requireNonNull(row.getString("hash"));
      String description = row.getString("description");
      if (row.getBoolean("revoked") || description == null) {
        revoked.add(hash);
      } else {
        valid.put(hash, StoredJson.read(description, TokenView.class));
      }
    }
    return new Content(valid, revoked);
  }
}
