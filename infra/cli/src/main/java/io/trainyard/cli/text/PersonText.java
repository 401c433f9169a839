package io.trainyard.cli.text;

import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.Role;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

public final class PersonText {
  public static final String LENDING =
      "A computer that lends its cores can read, change and delete everything in this cluster, so"
          + " show its invitation only to people you trust. `trainyard invite NAME` without --lend"
          + " gives a person only the rights of a role.";

  private PersonText() {}

  public static String you(Person person) {
    return "You are %s, %s.".formatted(person.name(), rights(person));
  }

  /** Returns a text such as {@code a member with 10 GB of storage}. */
  public static String rights(Person person) {
    Long limit = limit(person);
    String role = role(person);
    return (role.matches("(?i)[aeiou].*") ? "an " : "a ")
        + role
        + (limit == null ? "" : " with " + QuantityFormat.bytes(limit) + " of storage");
  }

  public static String role(Person person) {
    return person.role().name().toLowerCase(Locale.ROOT);
  }

  /** Only members have a limit. */
  public static @Nullable Long limit(Person person) {
    return person.role() == Role.MEMBER ? person.maxBytes() : null;
  }
}
