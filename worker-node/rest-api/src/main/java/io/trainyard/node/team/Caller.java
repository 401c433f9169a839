package io.trainyard.node.team;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptTraining;
import io.trainyard.contract.team.Denial;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.Rights;
import io.trainyard.contract.team.Role;
import io.trainyard.node.config.JoinedWorkers;
import io.trainyard.node.run.Attempt;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.ScriptRules;
import io.trainyard.system.script.TrainingIds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Who sends a request.
 *
 * @param lends whether the token is that of the host, or of a computer that lends its cores
 * @param computer the name of that computer; null for the host
 */
public record Caller(Person person, boolean lends, @Nullable String computer) {
  public static final Caller HOST =
      new Caller(new Person(Person.HOST, Role.ADMIN, null, null, List.of()), true, null);

  /** The holder of a predict token, for whom names mean what they mean to the host. */
  public static final Caller PROGRAM =
      new Caller(new Person(Person.HOST, Role.VIEWER, null, null, List.of()), false, null);

  /**
   * Whether it is the computer on which a worker has claimed this attempt of a queued script. That
   * of an earlier attempt is admitted, so that it learns of the resume and stops sending.
   *
   * @param attempt as the request names it; null for the time before any resume
   */
  boolean runs(Run run, @Nullable String attempt) {
    Resumption resumed = run.resumed();
    return claimed(run)
        .anyMatch(number ->
            attempt != null
                ? attempt.equals(Integer.toString(number))
                : resumed == null
                    ? number == run.attemptNumber()
                    : number <= resumed.afterAttempt());
  }

  private IntStream claimed(Run run) {
    return run.attempts().stream()
        .filter(it ->
            computer != null
                && it.owner() != null
                && run.job().isPresent()
                && it.workers().stream()
                    .anyMatch(worker -> JoinedWorkers.include(worker, computer)))
        .filter(it -> it.started() != null || it.number() == run.attemptNumber())
        .mapToInt(Attempt::number);
  }

  /** Whether it runs the queued script of which this run is a further training. */
  boolean runsGroupOf(Run run, Function<String, Optional<Run>> runs) {
    // Anyone can give a run this tag, but not this id.
    return run.spec().tags().stream()
        .filter(tag -> tag.startsWith(ScriptTraining.GROUP))
        .flatMap(tag -> runs.apply(tag.substring(ScriptTraining.GROUP.length())).stream())
        .flatMap(first -> claimed(first).mapToObj(number -> ScriptRules.commandOf(first, number)))
        .anyMatch(command ->
            IntStream.rangeClosed(2, ScriptTraining.MAX_NUMBER)
                .anyMatch(number -> TrainingIds.of(command, number).equals(run.id())));
  }

  public String name() {
    return person.name();
  }

  public boolean isHost() {
    return person.submitter() == null;
  }

  /** Both the answer to the caller and the check of their requests come from here. */
  public Rights rights() {
    Map<String, CodedReason> denied = new HashMap<>();
    List<String> ownOnly = new ArrayList<>();
    for (Route route : Route.values()) {
      Role least = route.caller().leastRole();
      if (!person.role().includes(least)) {
        Denial why = least == Role.ADMIN ? Denial.NEEDS_ADMIN : Denial.NEEDS_MEMBER;
        denied.put(Rights.nameOf(route), new CodedReason(why.name(), List.of(name())));
      } else if (route.caller() == Route.Caller.COMPUTER && !lends) {
        denied.put(Rights.nameOf(route), new CodedReason(Denial.NEEDS_LENDING.name(), List.of()));
      } else if (route.caller() == Route.Caller.OWNER && person.role() != Role.ADMIN) {
        ownOnly.add(Rights.nameOf(route));
      }
    }
    return new Rights(person, denied, ownOnly);
  }
}
