package io.trainyard.contract.team;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.CodedReason;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a caller may do. A route is named by its method and path, as in {@code DELETE
 * /api/v1/runs/{run}}. The master checks each request again, also for limits such as storage.
 *
 * @param denied the routes that the caller may not call, with the reasons
 * @param ownOnly the routes that the caller may call only for their own things
 */
public record Rights(Person person, Map<String, CodedReason> denied, List<String> ownOnly) {
  public Rights {
    denied = Collections.unmodifiableMap(new TreeMap<>(denied));
    ownOnly = List.copyOf(ownOnly);
  }

  public static Rights unlimited(Person person) {
    return new Rights(person, Map.of(), List.of());
  }

  public static String nameOf(Route route) {
    return route.method() + " " + route.path();
  }

  /** Returns why the caller may not call a route on a thing with this name and submitter. */
  public Optional<CodedReason> denial(Route route, String thing, @Nullable String submittedBy) {
    return ownOnly.contains(nameOf(route)) && !person.owns(submittedBy)
        ? Optional.of(
            new CodedReason(Denial.NOT_OWNER.name(), List.of(thing, Person.nameOf(submittedBy))))
        : Optional.ofNullable(denied.get(nameOf(route)));
  }
}
