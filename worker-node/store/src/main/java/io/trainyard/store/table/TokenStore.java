package io.trainyard.store.table;

import io.trainyard.contract.token.TokenView;
import java.util.Map;
import java.util.Set;

/** Keeps the predict tokens for all masters, by the hashes of their secrets. Blocking. */
public interface TokenStore {
  /** What the store has. Without a quorum, it may lack recent changes. */
  record Content(Map<String, TokenView> valid, Set<String> revoked) {}

  void add(String hash, TokenView token);

  void revoke(String hash);

  Content read();
}
