package io.trainyard.node.team;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.team.Grant;
import io.trainyard.contract.token.NewToken;
import io.trainyard.contract.token.TokenView;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.table.TokenStore;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A copy of the table of tokens in memory, so that no check of a token waits for Cassandra or fails
 * without it. A secret is 256 random bits, so a fast hash without salt protects it. Thread-safe.
 */
public final class TokenRows {
  /** How long a change on one master takes to reach the others. */
  public static final Duration REFRESH_INTERVAL = Duration.ofSeconds(2);

  private static final Logger log = LoggerFactory.getLogger(TokenRows.class);
  private static final int SECRET_BYTES = 32;
  private static final int ID_LENGTH = 12;

  private final TokenStore store;
  private final Clock clock;
  private final SecureRandom random = new SecureRandom();

  /**
   * Rows never change, and this map and the revoked hashes only grow, so an outdated read undoes
   * nothing.
   */
  private final Map<String, TokenView> known = new ConcurrentHashMap<>();

  private final Set<String> revoked = ConcurrentHashMap.newKeySet();
  private final List<Runnable> revocationListeners = new CopyOnWriteArrayList<>();
  private final AtomicBoolean failing = new AtomicBoolean();
  private volatile boolean loaded;

  public TokenRows(TokenStore store, Clock clock) {
    this.store = store;
    this.clock = clock;
  }

  /** Reads the changes of other masters; after a failure, the known tokens stay. Blocking. */
  public void refresh() {
    try {
      load();
      failing.set(false);
    } catch (RuntimeException e) {
      if (!failing.getAndSet(true)) {
        log.warn("The tokens cannot be read, so the known ones stay valid: {}", e.getMessage());
      }
    }
  }

  /** Blocking. */
  void load() {
    TokenStore.Content content = store.read();
    markRevoked(content.revoked());
    known.putAll(content.valid());
    loaded = true;
  }

  /** Stores a row with a new secret. Blocking. */
  NewToken add(String prefix, String name, @Nullable String label, @Nullable Grant grant) {
    byte[] bytes = new byte[SECRET_BYTES];
    random.nextBytes(bytes);
    String secret = prefix + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    String hash = Checksums.sha256OfText(secret);
    TokenView token =
        new TokenView(
            hash.substring(0, ID_LENGTH),
            name,
            label,
            clock.instant().truncatedTo(ChronoUnit.MILLIS),
            grant);
    store.add(hash, token);
    known.put(hash, token);
    return new NewToken(token, secret);
  }

  /** Returns whether there was such a row. Blocking. */
  boolean revoke(Predicate<TokenView> which) {
    List<String> hashes =
        valid().filter(row -> which.test(row.getValue())).map(Map.Entry::getKey).toList();
    for (String hash : hashes) {
      store.revoke(hash);
      markRevoked(Set.of(hash));
    }
    return !hashes.isEmpty();
  }

  private void markRevoked(Set<String> hashes) {
    if (revoked.addAll(hashes)) {
      revocationListeners.forEach(Runnable::run);
    }
  }

  void onRevocation(Runnable listener) {
    revocationListeners.add(listener);
  }

  /** The rows that are not revoked, as far as they have been read. */
  Stream<TokenView> all() {
    return valid().map(Map.Entry::getValue);
  }

  private Stream<Map.Entry<String, TokenView>> valid() {
    return known.entrySet().stream().filter(row -> !revoked.contains(row.getKey()));
  }

  Optional<TokenView> withSecret(String secret) {
    requireLoaded();
    String hash = Checksums.sha256OfText(secret);
    return revoked.contains(hash) ? Optional.empty() : Optional.ofNullable(known.get(hash));
  }

  void requireLoaded() {
    if (!loaded) {
      throw new TrainyardException(
          ErrorCode.NOT_READY, "The master has not read the tokens yet; try again in a moment.");
    }
  }
}
