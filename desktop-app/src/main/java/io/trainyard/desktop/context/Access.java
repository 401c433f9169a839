package io.trainyard.desktop.context;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.team.Person;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.RunTexts;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.scene.Node;
import org.jspecify.annotations.Nullable;

/**
 * Shows what the master allows the user, and whose things are whose. Use it on the JavaFX thread.
 */
public record Access(PageContext context) {

  /** Words why the user may not call a route on a thing; empty if the call is allowed. */
  public String refusal(Route route, String thing, @Nullable String submittedBy) {
    return context
        .snapshot()
        .rights()
        .denial(route, thing, submittedBy)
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
