package io.trainyard.node.team;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.token.TokenView;
import io.trainyard.store.table.TokenStore;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A store for several masters in one test. */
public final class MemoryTokenStore implements TokenStore {
  final Map<String, TokenView> valid = new ConcurrentHashMap<>();
  final Set<String> revoked = ConcurrentHashMap.newKeySet();
  volatile boolean down;

  @Override
  public void add(String hash, TokenView token) {
    valid.put(hash, token);
  }

  @Override
  public void revoke(String hash) {
    valid.remove(hash);
    revoked.add(hash);
  }

  @Override
  public Content read() {
    if (down) {
      throw new TrainyardException(ErrorCode.CASSANDRA_UNAVAILABLE, "No node answers.");
    }
    return new Content(Map.copyOf(valid), Set.copyOf(revoked));
  }
}
