package io.trainyard.store.embedded;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.token.TokenView;
import io.trainyard.store.embedded.Database.Durability;
import io.trainyard.store.table.StoredJson;
import io.trainyard.store.table.TokenStore;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The predict tokens in a table. A revoked token keeps its row. */
record SqliteTokens(Database database) implements TokenStore {
  @Override
  public void add(String hash, TokenView token) {
    database.update(
        Durability.AT_ONCE,
        "INSERT INTO predict_tokens VALUES (?1, ?2, 0) ON CONFLICT DO UPDATE SET description = ?2",
        hash,
        Json.text(token));
  }

  @Override
  public void revoke(String hash) {
    database.update(Durability.AT_ONCE, "REPLACE INTO predict_tokens VALUES (?, NULL, 1)", hash);
  }

  @Override
  public Content read() {
    Map<String, TokenView> valid = new HashMap<>();
    Set<String> revoked = new HashSet<>();
    for (Row row :
        database.query(
            "SELECT hash, description, revoked FROM predict_tokens",
            r -> new Row(r.getString(1), r.getString(2), r.getBoolean(3)))) {
      if (row.revoked) {
        revoked.add(row.hash);
      } else {
        valid.put(row.hash, StoredJson.read(row.description, TokenView.class));
      }
    }
    return new Content(valid, revoked);
  }

  private record Row(String hash, @Nullable String description, boolean revoked) {}
}
