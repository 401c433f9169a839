package io.trainyard.desktop.context;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.team.Denial;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.Role;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.RunTexts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.scene.Node;
import org.jspecify.annotations.Nullable;

/**
 * What the user's role allows, and whose things are whose. The master decides; this keeps the
 * window from offering what it would refuse. Use it on the JavaFX thread.
 */
public record Access(PageContext context) {
  /** Returns why the user may not call a route on a thing with this name and submitter. */
  public Optional<CodedReason> denial(Route route, String thing, @Nullable String submittedBy) {
    Person me = context.snapshot().me();
    Role least = route.caller().leastRole();
    if (!me.role().includes(least)) {
      Denial why = least == Role.ADMIN ? Denial.NEEDS_ADMIN : Denial.NEEDS_MEMBER;
      return Optional.of(new CodedReason(why.name(), List.of(me.name())));
    }
    return route.caller() == Route.Caller.OWNER && !me.mayChange(submittedBy)
        ? Optional.of(
            new CodedReason(Denial.NOT_OWNER.name(), List.of(thing, Person.nameOf(submittedBy))))
        : Optional.empty();
  }

  /** Words the {@link #denial}; empty if the call is allowed. */
  public String refusal(Route route, String thing, @Nullable String submittedBy) {
    return denial(route, thing, submittedBy)
        .flatMap(reason -> ReasonTexts.text(context.texts(), reason))
        .orElse("");
  }

  public String refusal(Route route, RunView run) {
    return refusal(route, RunTexts.name(run), run.submittedBy());
  }

  public String refusal(Route route) {
    return refusal(route, "", context.snapshot().me().submitter());
  }

  /** Tells the user a refusal unless it is empty, and returns whether it was. */
  public boolean permits(String refusal) {
    if (!refusal.isEmpty()) {
      context.warn(context.texts().sentences().get("error.FORBIDDEN"), refusal);
    }
    return refusal.isEmpty();
  }

  /** Follows changes of the user's role. */
  public BooleanBinding allows(Route route) {
    return Bindings.createBooleanBinding(
        () -> refusal(route).isEmpty(), context.connection().snapshot());
  }

  /** Returns the node, which is hidden while the user's role is too low for the route. */
  public <T extends Node> T onlyFor(Route route, T node) {
    Nodes.showWhile(node, allows(route));
    return node;
  }

  /** Returns "by alice"; empty for a host who is alone. */
  public String byline(@Nullable String submittedBy) {
    return submittedBy != null || context.snapshot().hasPeople()
        ? context.texts().get("people.by", Person.nameOf(submittedBy))
        : "";
  }

  /** Returns the text of a confirmation, after the names of the others whose work it concerns. */
  public String naming(Stream<@Nullable String> submitters, String text) {
    String others =
        submitters
            .filter(submitter -> !context.snapshot().me().owns(submitter))
            .map(Person::nameOf)
            .distinct()
            .collect(Collectors.joining(", "));
    return others.isEmpty() ? text : context.texts().get("people.workOf", others) + "\n\n" + text;
  }
}
