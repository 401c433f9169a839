package io.trainyard.node.team;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.team.Grant;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.contract.team.PersonToken;
import io.trainyard.contract.team.Role;
import io.trainyard.contract.token.NewToken;
import io.trainyard.contract.token.TokenView;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The invited people. Each is a row of the table of tokens whose secret nobody gets, and has a
 * further row for each of their tokens. Only changes block. Thread-safe.
 */
public record People(TokenRows rows) {
  static final int MAX_PEOPLE = 500;
  static final int MAX_TOKENS_OF_A_PERSON = 50;

  static boolean isPerson(TokenView row) {
    return row.grant() != null && row.grant().role() != null;
  }

  /** Returns whether anyone is invited. */
  boolean exist() {
    return rows.all().anyMatch(People::isPerson);
  }

  /** Throws NOT_READY until they are known, so that nobody is taken for removed. */
  public List<Person> list() {
    rows.requireLoaded();
    return rows.all()
        .filter(People::isPerson)
        .map(TokenView::name)
        .distinct()
        .sorted()
        .flatMap(name -> find(name).stream())
        .toList();
  }

  Optional<Person> find(String name) {
    List<TokenView> own =
        rows.all()
            .filter(row -> row.grant() != null && row.name().equals(name))
            .sorted(Comparator.comparing(TokenView::createdAt))
            .toList();
    List<PersonToken> tokens =
        own.stream().filter(row -> !isPerson(row)).map(row -> token(row, null)).toList();
    return own.stream()
        .filter(People::isPerson)
        .reduce((older, newer) -> newer)
        .map(TokenView::grant)
        .map(grant ->
            new Person(name, Objects.requireNonNull(grant.role()), grant.maxBytes(), null, tokens));
  }

  /** Returns empty if the token is unknown or revoked. */
  public Optional<Caller> withSecret(String secret) {
    return rows.withSecret(secret)
        .filter(row -> row.grant() != null)
        .flatMap(
            row -> find(row.name()).map(person -> caller(person, token(row, null).computer())));
  }

  private static Caller caller(Person person, @Nullable String computer) {
    return new Caller(person, computer != null, computer);
  }

  /** The listener must not block. */
  public void onRevocation(Runnable listener) {
    rows.onRevocation(listener);
  }

  public synchronized Person set(String given, PersonRequest request) {
    String name = Person.checkName(given);
    rows.load();
    Optional<Person> known = find(name);
    if (known.isEmpty() && list().size() >= MAX_PEOPLE) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST,
          "A cluster has at most " + MAX_PEOPLE + " people; remove one first.");
    }
    Person old =
        known.orElse(new Person(name, Role.MEMBER, Person.DEFAULT_MAX_BYTES, null, List.of()));
    Long limit = request.maxBytes() == null ? old.maxBytes() : request.maxBytes();
    Grant grant =
        new Grant(
            Objects.requireNonNullElse(request.role(), old.role()),
            limit == null || limit == 0 ? null : limit,
            null);
    String id = rows.add("", name, null, grant).token().id();
    rows.revoke(row -> isPerson(row) && row.name().equals(name) && !row.id().equals(id));
    return require(name);
  }

  public synchronized PersonToken createToken(String name, @Nullable String computer) {
    rows.load();
    Person person = require(name);
    if (person.tokens().size() >= MAX_TOKENS_OF_A_PERSON) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST,
          "A person has at most " + MAX_TOKENS_OF_A_PERSON + " tokens; revoke one first.");
    }
    NewToken created =
        rows.add(Person.TOKEN_PREFIX, person.name(), null, new Grant(null, null, computer));
    return token(created.token(), created.secret());
  }

  /** The tokens go first, so that none comes back to life if the name is invited again. */
  public synchronized void remove(String given) {
    rows.load();
    String name = require(given).name();
    rows.revoke(row -> row.grant() != null && !isPerson(row) && row.name().equals(name));
    rows.revoke(row -> isPerson(row) && row.name().equals(name));
  }

  /** Revokes the tokens of people that were created before the sharing ended. Blocking. */
  public synchronized void endSharing(Instant ended) {
    rows.revoke(row -> row.grant() != null && !isPerson(row) && row.createdAt().isBefore(ended));
  }

  private Person require(String name) {
    return find(Person.checkName(name))
        .orElseThrow(() ->
            new TrainyardException(
                ErrorCode.PERSON_NOT_FOUND,
                "Nobody is called \""
                    + Words.printable(name)
                    + "\"; `trainyard people` lists the people."));
  }

  private static PersonToken token(TokenView row, @Nullable String secret) {
    return new PersonToken(
        row.id(), row.grant() == null ? null : row.grant().computer(), row.createdAt(), secret);
  }
}
