package io.trainyard.node.team;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.contract.team.Role;
import io.trainyard.contract.token.TokenRequest;
import io.trainyard.contract.token.TokenView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An older table of tokens comes back, as after a restore or a recovery. */
class RememberedTokensTest {
  private static final Instant BACKUP = Instant.parse("2026-01-01T12:00:00Z");
  private static final Instant RESTORE = BACKUP.plusSeconds(60);

  @TempDir Path home;
  @TempDir Path newHome;
  private final MemoryTokenStore table = new MemoryTokenStore();
  private final MemoryTokenStore backup = new MemoryTokenStore();
  private String secretOfBob = "";

  /** All of this is stored by a version that kept no files. */
  @BeforeEach
  void backUp() {
    TokenRows rows = new TokenRows(table, Clock.fixed(BACKUP, ZoneOffset.UTC));
    for (String name : List.of("kept", "leaked")) {
      new TokenService(rows).create(new TokenRequest(name, null));
    }
    People people = new People(rows);
    people.set("alice", new PersonRequest(Role.ADMIN, null));
    people.set("bob", new PersonRequest(null, null));
    secretOfBob = Objects.requireNonNull(people.createToken("bob", null).secret());
    backup.valid.putAll(table.valid);
  }

  @Test
  void revocationsRemovalsAndLoweredRolesOutlastARestore() throws IOException {
    takeAccessAway(start(table, home));
    markRestored(home);

    assertAccessIsTakenAway(start(backup, home));
  }

  @Test
  void theyAlsoOutlastARecoveryIfAnEarlierVersionHasMadeThem() {
    takeAccessAway(new TokenRows(table, Clock.systemUTC()));
    start(table, home);

    assertAccessIsTakenAway(start(backup, home));
  }

  @Test
  void aHomeThatCannotKnowRevokesAllRestoredTokensButNoLaterOne() throws IOException {
    markRestored(newHome);

    TokenRows rows = start(backup, newHome);
    assertThat(new People(rows).withSecret(secretOfBob)).isEmpty();
    assertThat(new People(rows).list()).extracting(Person::name).containsExactly("alice", "bob");
    new TokenService(rows).create(new TokenRequest("later", null));

    assertThat(predictTokens(start(backup, newHome))).containsExactly("later");
  }

  private static void takeAccessAway(TokenRows rows) {
    new TokenService(rows).revoke("leaked");
    new People(rows).set("alice", new PersonRequest(Role.VIEWER, null));
    new People(rows).remove("bob");
  }

  private void assertAccessIsTakenAway(TokenRows rows) {
    assertThat(predictTokens(rows)).containsExactly("kept");
    assertThat(rows.withSecret(secretOfBob)).isEmpty();
    assertThat(new People(rows).list())
        .extracting(Person::name, Person::role)
        .containsExactly(tuple("alice", Role.VIEWER));
  }

  private static List<String> predictTokens(TokenRows rows) {
    return new TokenService(rows).list().tokens().stream().map(TokenView::name).toList();
  }

  private static void markRestored(Path home) throws IOException {
    Files.setLastModifiedTime(Files.createFile(home.resolve("restored")), FileTime.from(RESTORE));
  }

  private static TokenRows start(MemoryTokenStore table, Path home) {
    Clock later = Clock.fixed(RESTORE.plusSeconds(1), ZoneOffset.UTC);
    TokenRows rows = new TokenRows(new RememberedTokens(table, home), later);
    rows.load();
    return rows;
  }
}
