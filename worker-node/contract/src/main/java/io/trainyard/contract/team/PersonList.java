package io.trainyard.contract.team;

import java.util.List;

/** The invited people, by name. The host is not among them. */
public record PersonList(List<Person> people) {
  public PersonList {
    people = List.copyOf(people);
  }
}
