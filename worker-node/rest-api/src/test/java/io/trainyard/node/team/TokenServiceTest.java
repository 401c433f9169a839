package io.trainyard.node.team;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.token.NewToken;
import io.trainyard.contract.token.TokenRequest;
import io.trainyard.contract.token.TokenView;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TokenServiceTest {
  private final MemoryTokenStore store = new MemoryTokenStore();
  private final TokenService master = started();

  private TokenService started() {
    TokenService tokens =
        new TokenService(new TokenRows(store, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC)));
    tokens.rows().refresh();
    return tokens;
  }

  @Test
  void theSecretIsNeitherStoredNorPrinted() {
    NewToken created = master.create(new TokenRequest("shop", "production"));

    assertThat(master.withSecret(created.secret())).contains(created.token());
    assertThat(store.valid + " " + created + master.list())
        .doesNotContain(created.secret().substring(4, 20));
    assertThat(master.withSecret(store.valid.keySet().iterator().next())).isEmpty();
  }

  @Test
  void anotherMasterFollowsCreationAndRevocation() {
    TokenService other = started();
    String secret = master.create(new TokenRequest("shop", null)).secret();
    other.rows().refresh();
    assertThat(other.withSecret(secret)).isPresent();

    master.revoke("shop");
    other.rows().refresh();

    assertThat(other.withSecret(secret)).isEmpty();
    assertThat(started().withSecret(secret)).isEmpty();
  }

  @Test
  void anOutdatedReadDoesNotBringARevokedTokenBack() {
    NewToken created = master.create(new TokenRequest("shop", null));
    Map<String, TokenView> before = Map.copyOf(store.valid);
    master.revoke(created.token().id());
    store.valid.putAll(before);
    store.revoked.clear();

    assertThat(master.list().tokens()).isEmpty();
    assertThat(master.withSecret(created.secret())).isEmpty();
  }

  @Test
  void withoutCassandraKnownTokensStayAndANewMasterIsNotReady() {
    String secret = master.create(new TokenRequest("shop", null)).secret();
    store.down = true;
    master.rows().refresh();

    assertThat(master.withSecret(secret)).isPresent();
    assertFails(() -> started().withSecret(secret), ErrorCode.NOT_READY);
  }

  @Test
  void aNameIsTakenUntilItsTokenIsRevoked() {
    TokenRequest shop = new TokenRequest("shop", null);
    master.create(shop);
    assertFails(() -> master.create(shop), ErrorCode.NAME_TAKEN);

    master.revoke("shop");

    assertFails(() -> master.revoke("shop"), ErrorCode.TOKEN_NOT_FOUND);
    assertThat(master.create(shop).token().name()).isEqualTo("shop");
  }

  private static void assertFails(Runnable call, ErrorCode code) {
    assertThatThrownBy(call::run)
        .isInstanceOfSatisfying(
            TrainyardException.class, e -> assertThat(e.code()).isEqualTo(code));
  }
}
