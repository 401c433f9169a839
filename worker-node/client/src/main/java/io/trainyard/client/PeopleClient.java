package io.trainyard.client;

import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonList;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.contract.team.PersonToken;
import io.trainyard.contract.team.Rights;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The people who share a cluster. Blocking; failures are TrainyardExceptions. Thread-safe. */
public final class PeopleClient {
  private final Calls calls;

  PeopleClient(Calls calls) {
    this.calls = calls;
  }

  /** Returns whose token this client has. */
  public Person me() {
    return calls.json(Call.of(Route.ME), Person.class);
  }

  /** Returns what the caller may do. */
  public Rights rights() {
    return calls.json(Call.of(Route.MY_RIGHTS), Rights.class);
  }

  /** What the caller's things have as {@code submittedBy}. The host needs no request for that. */
  public @Nullable String submitter() {
    return calls.hasTokenOfPerson() ? me().submitter() : null;
  }

  /** Returns the caller's own things, in their order. */
  public <T> List<T> own(List<T> things, Function<T, @Nullable String> submittedBy) {
    String caller = submitter();
    return things.stream().filter(one -> Objects.equals(caller, submittedBy.apply(one))).toList();
  }

  /** Needs no store, and is cheap enough to be called every second. */
  public PersonList list() {
    return calls.json(Call.of(Route.PEOPLE), PersonList.class);
  }

  public PersonList listWithStorage() {
    return calls.json(Call.of(Route.PEOPLE).query("storage", true), PersonList.class);
  }

  /** Adds a person, or changes the role or the storage limit of one. */
  public Person set(String name, PersonRequest request) {
    return calls.json(Call.of(Route.PERSON_SET, name).json(request), Person.class);
  }

  /**
   * Creates a further token of a person.
   *
   * @param computer the computer that will lend its cores with it; otherwise null
   */
  public PersonToken createToken(String name, @Nullable String computer) {
    return calls.json(
        Call.of(Route.PERSON_TOKEN_CREATE, name).query("computer", computer), PersonToken.class);
  }

  /** Revokes all tokens of a person at once. Their runs and datasets stay. */
  public void remove(String name) {
    calls.done(Call.of(Route.PERSON_REMOVE, name));
  }
}
