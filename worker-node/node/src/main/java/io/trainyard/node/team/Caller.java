package io.trainyard.node.team;

import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.Role;
import java.util.List;

/**
 * Who sends a request.
 *
 * @param lends whether the token is that of the host, or of a computer that lends its cores
 */
public record Caller(Person person, boolean lends) {
  public static final Caller HOST =
      new Caller(new Person(Person.HOST, Role.ADMIN, null, null, List.of()), true);

  /** The holder of a predict token, for whom names mean what they mean to the host. */
  public static final Caller PROGRAM =
      new Caller(new Person(Person.HOST, Role.VIEWER, null, null, List.of()), false);

  public String name() {
    return person.name();
  }

  public boolean isHost() {
    return person.submitter() == null;
  }
}
