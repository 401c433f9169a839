package io.trainyard.node.master;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.token.NewToken;
import io.trainyard.contract.token.TokenList;
import io.trainyard.contract.token.TokenRequest;
import io.trainyard.contract.token.TokenView;
import io.trainyard.node.service.Tokens;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.table.TokenStore;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, checks and revokes predict tokens. Checks use a copy in memory, so predictions neither
 * wait for Cassandra nor fail without it. A secret is 256 random bits, so a fast hash without salt
 * protects it. Thread-safe.
 */
public final class TokenService implements Tokens {
  /** How long a change on one master takes to reach the others. */
  public static final Duration REFRESH_INTERVAL = Duration.ofSeconds(2);

  static final int MAX_TOKENS = 1000;

  private static final Logger log = LoggerFactory.getLogger(TokenService.class);
  private static final int SECRET_BYTES = 32;
  private static final int ID_LENGTH = 12;

  private final TokenStore store;
  private final Clock clock;
  private final SecureRandom random = new SecureRandom();

  /** This map and the revoked ids only grow, so an outdated read undoes nothing. */
  private final Map<String, TokenView> known = new ConcurrentHashMap<>();

  private final Set<String> revoked = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean failing = new AtomicBoolean();
  private volatile boolean loaded;

  public TokenService(TokenStore store, Clock clock) {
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
        log.warn(
            "The predict tokens cannot be read, so the known ones stay valid: {}", e.getMessage());
      }
    }
  }

  private void load() {
    TokenStore.Content content = store.read();
    revoked.addAll(content.revoked());
    known.putAll(content.valid());
    loaded = true;
  }

  @Override
  public synchronized NewToken create(TokenRequest request) {
    checkRoom(request.name());
    byte[] bytes = new byte[SECRET_BYTES];
    random.nextBytes(bytes);
    String secret = PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    String hash = Checksums.sha256OfText(secret);
    TokenView token =
        new TokenView(
            hash.substring(0, ID_LENGTH),
            request.name(),
            request.label(),
            clock.instant().truncatedTo(ChronoUnit.MILLIS));
    store.add(hash, token);
    known.put(hash, token);
    return new NewToken(token, secret);
  }

  private void checkRoom(String name) {
    List<TokenView> tokens = list().tokens();
    if (tokens.stream().anyMatch(token -> token.name().equals(name))) {
      throw TrainyardException.ofField(
          ErrorCode.NAME_TAKEN,
          "name",
          "A token is already called \"" + name + "\"; revoke it or choose another name.");
    }
    if (tokens.size() >= MAX_TOKENS) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST,
          "A cluster has at most " + MAX_TOKENS + " tokens; revoke one first.");
    }
  }

  @Override
  public TokenList list() {
    load();
    return new TokenList(
        valid()
            .map(Map.Entry::getValue)
            .sorted(Comparator.comparing(TokenView::createdAt).reversed())
            .toList());
  }

  @Override
  public void revoke(String token) {
    load();
    List<String> byId = hashes(TokenView::id, token);
    // Two masters can have given one name at the same moment.
    List<String> hashes = byId.isEmpty() ? hashes(TokenView::name, token) : byId;
    if (hashes.isEmpty()) {
      throw new TrainyardException(
          ErrorCode.TOKEN_NOT_FOUND,
          "No token has this id or name; `trainyard token list` shows them.");
    }
    for (String hash : hashes) {
      store.revoke(hash);
      revoked.add(hash);
    }
  }

  private List<String> hashes(Function<TokenView, String> field, String value) {
    return valid()
        .filter(entry -> field.apply(entry.getValue()).equals(value))
        .map(Map.Entry::getKey)
        .toList();
  }

  private Stream<Map.Entry<String, TokenView>> valid() {
    return known.entrySet().stream().filter(entry -> !revoked.contains(entry.getKey()));
  }

  @Override
  public Optional<TokenView> withSecret(String secret) {
    if (!loaded) {
      throw new TrainyardException(
          ErrorCode.NOT_READY, "The master has not read the tokens yet; try again in a moment.");
    }
    String hash = Checksums.sha256OfText(secret);
    return revoked.contains(hash) ? Optional.empty() : Optional.ofNullable(known.get(hash));
  }
}
