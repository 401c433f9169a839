package io.trainyard.node.team;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.contract.team.Role;
import io.trainyard.contract.token.TokenRequest;
import io.trainyard.contract.token.TokenView;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeopleTest {
  private final MemoryTokenStore store = new MemoryTokenStore();
  private final People people = started();

  private People started() {
    TokenRows rows = new TokenRows(store, Clock.systemUTC());
    rows.refresh();
    return new People(rows);
  }

  @Test
  void aNewPersonIsAMemberWhoseSecretIsNotStored() {
    String secret = invite("Jürgen");

    Person known = started().withSecret(secret).orElseThrow().person();
    assertThat(known)
        .extracting(Person::name, Person::role, Person::maxBytes)
        .containsExactly("jürgen", Role.MEMBER, Person.DEFAULT_MAX_BYTES);
    assertThat(store.valid + Json.text(people.list())).doesNotContain(secret.substring(4, 20));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "host",
        "Me",
        "anna meier",
        "a:b",
        "../x",
        "-a",
        "a\nb",
        "abcdefghijklmnopqrstuvwxy"
      })
  void refusesANameThatWouldBeAmbiguous(String name) {
    assertThatThrownBy(() -> invite(name)).hasMessageContaining("The name of a person");
  }

  @Test
  void anOutdatedReadDoesNotUndoADemotion() {
    String secret = invite("alice");
    Map<String, TokenView> before = Map.copyOf(store.valid);
    people.set("alice", new PersonRequest(Role.VIEWER, null));
    store.valid.putAll(before);
    store.revoked.clear();
    people.rows().refresh();

    assertThat(people.withSecret(secret).orElseThrow().person().role()).isEqualTo(Role.VIEWER);
  }

  @Test
  void aRemovalReachesAnotherMasterAndOutlastsANewInvitation() {
    String old = invite("alice");
    String bob = invite("bob");
    People other = started();
    AtomicInteger told = new AtomicInteger();
    other.onRevocation(told::incrementAndGet);

    people.remove("alice");
    String fresh = invite("alice");
    other.rows().refresh();

    assertThat(told).hasValue(1);
    assertThat(other.withSecret(old)).isEmpty();
    assertThat(List.of(fresh, bob)).allMatch(secret -> other.withSecret(secret).isPresent());
  }

  @Test
  void peopleAndPredictTokensDoNotStandForEachOther() {
    TokenService tokens = new TokenService(people.rows());
    String secret = invite("shop");
    String predicting = tokens.create(new TokenRequest("shop", null)).secret();
    assertThat(tokens.list().tokens()).hasSize(1);
    assertThat(people.withSecret(predicting)).isEmpty();

    tokens.revoke("shop");
    assertThat(people.withSecret(secret)).isPresent();

    tokens.revoke(people.list().get(0).tokens().get(0).id());
    assertThat(people.withSecret(secret)).isEmpty();
    assertThat(people.list()).hasSize(1);
  }

  @Test
  void theEndOfTheSharingRevokesOnlyOlderTokensAndKeepsThePeople() {
    String secret = invite("alice");
    Instant created = people.list().get(0).tokens().get(0).createdAt();
    people.endSharing(created);
    assertThat(people.withSecret(secret)).isPresent();

    people.endSharing(created.plusMillis(1));

    assertThat(people.withSecret(secret)).isEmpty();
    assertThat(people.list()).hasSize(1);
  }

  @Test
  void aMasterThatCannotReadThePeopleDoesNotSayThatThereAreNone() {
    store.down = true;

    assertThatThrownBy(started()::list).hasMessageContaining("has not read the tokens");
  }

  private String invite(String name) {
    people.set(name, new PersonRequest(null, null));
    return Objects.requireNonNull(people.createToken(name, null).secret());
  }
}
