package io.trainyard.node.team;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.ClusterEvent.Code;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.team.Denial;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.Rights;
import io.trainyard.contract.team.Role;
import io.trainyard.contract.token.TokenView;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.service.Datasets;
import io.trainyard.node.service.Uploads;
import io.trainyard.node.team.References.Thing;
import io.vertx.core.MultiMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/** Decides whether a person may call a route, and records what must leave a trace. Thread-safe. */
public record Permissions(StorageLimit storage, Datasets datasets, Uploads uploads) {
  /** All that a computer may do with the script of another person, which it runs. */
  private static final Set<Route> OF_RUNNING_COMPUTER =
      Set.of(
          Route.SCRIPT_BATCHES,
          Route.SCRIPT_FILE_STORE,
          Route.SCRIPT_FILE_REMOVE,
          Route.SCRIPT_END,
          Route.SCRIPT_TRAINING);

  public People people() {
    return storage.people();
  }

  /** The host of a cluster without people is neither checked nor recorded. */
  public boolean concerns(Route route, Caller caller) {
    return !caller.isHost() || people().exist();
  }

  /** Returns whether {@link #admit} asks the store of datasets. */
  public static boolean blocks(Route route) {
    return route.stores()
        || route.path().contains("{dataset}")
        || route.queryReferences().contains("dataset");
  }

  /**
   * Throws FORBIDDEN or INSUFFICIENT_STORAGE unless the caller may make the request.
   *
   * @param path the parameters of the path. Like those of the query, they are replaced with
   *     references to the things that were checked
   */
  public Admission admit(Route route, Caller caller, Map<String, String> path, MultiMap query) {
    if (!caller.isHost()) {
      storage.actions().record(Code.PERSON_JOINED, caller.name(), caller.name());
    }
    Optional<Run> hosted = hostedRun(route, caller, path, query.get("attempt"));
    if (hosted.isPresent()) {
      if (route.stores()) {
        people().find(hosted.get().person()).ifPresent(owner -> storage.checkRoomFor(owner, 0));
      }
      return new Admission(caller, name -> name, () -> {});
    }
    References references =
        new References(caller.person(), storage.registry().get(), datasets, uploads);
    Optional<Thing> thing = resolve(path, references);
    for (String kind : route.queryReferences()) {
      List<String> given = query.getAll(kind);
      query.remove(kind);
      given.forEach(
          one -> query.add(kind, references.find(kind, one).map(Thing::reference).orElse(one)));
    }
    String subject =
        thing.map(found -> found.titleFor(caller.person())).orElseGet(() -> titleOf(path));
    refusal(route, caller, thing, path)
        .ifPresent(refusal -> refuse(route, caller, subject, refusal));
    if (route.caller() == Route.Caller.OWNER
        && thing.isEmpty()
        && caller.person().role() != Role.ADMIN) {
      // The handler might find what was not checked, for example a run that has appeared meanwhile.
      references.refuseUnknown(path);
    }
    if (route.stores()) {
      storage.checkRoomFor(caller.person(), 0);
    }
    // A new person's first token is the event of the invitation.
    boolean adds =
        route == Route.PERSON_SET && people().find(subject.toLowerCase(Locale.ROOT)).isEmpty();
    Optional<Code> event = adds ? Optional.empty() : route.event();
    return new Admission(
        caller,
        name -> references.ownDataset(name).map(Thing::reference).orElse(name),
        () -> event.ifPresent(code -> storage.actions().record(code, caller.name(), subject)));
  }

  private Optional<Run> hostedRun(
      Route route, Caller caller, Map<String, String> path, @Nullable String attempt) {
    RunRegistry registry = storage.registry().get();
    return Optional.ofNullable(path.get("run"))
        .filter(id -> OF_RUNNING_COMPUTER.contains(route))
        .flatMap(registry::find)
        .filter(run ->
            caller.runs(run, attempt)
                || (route != Route.SCRIPT_TRAINING && caller.runsGroupOf(run, registry::find)));
  }

  private static Optional<Thing> resolve(Map<String, String> path, References references) {
    for (String kind : List.copyOf(path.keySet())) {
      Optional<Thing> thing = references.find(kind, Objects.requireNonNull(path.get(kind)));
      if (thing.isPresent()) {
        path.put(kind, thing.get().reference());
        return thing;
      }
    }
    return Optional.empty();
  }

  /** The name of a person or a token, or the reference to a thing that does not exist. */
  private String titleOf(Map<String, String> path) {
    String given = path.values().stream().findFirst().orElse("");
    return people()
        .rows()
        .all()
        .filter(row -> row.id().equals(given))
        .map(TokenView::name)
        .findFirst()
        .orElse(Words.printable(given));
  }

  private Optional<TrainyardException> refusal(
      Route route, Caller caller, Optional<Thing> thing, Map<String, String> path) {
    Person person = caller.person();
    Rights rights = caller.rights();
    Optional<CodedReason> denial =
        thing.isPresent()
            ? rights.denial(route, thing.get().title(), thing.get().submittedBy())
            : rights.denial(route, "", person.submitter());
    if (denial.isPresent()) {
      return Optional.of(TrainyardException.of(ErrorCode.FORBIDDEN, denial.get()));
    }
    String label = path.get("label");
    return route == Route.MODEL_LABEL && label != null && person.role() != Role.ADMIN
        ? holderOf(label)
            .filter(holder -> !holder.equals(person.name()))
            .map(holder -> Denial.LABEL_OF_ANOTHER.of(ErrorCode.FORBIDDEN, label, holder))
        : Optional.empty();
  }

  /**
   * An unused label to which a predict token is bound belongs to the host. Otherwise a member could
   * label their own model, which would then answer the requests with that token.
   */
  private Optional<String> holderOf(String label) {
    return storage
        .registry()
        .get()
        .withLabel(label)
        .map(Run::person)
        .or(() ->
            people()
                .rows()
                .all()
                .filter(row -> label.equals(row.label()))
                .findAny()
                .map(row -> Person.HOST));
  }

  private void refuse(Route route, Caller caller, String subject, TrainyardException refusal) {
    if (route.caller() == Route.Caller.OWNER) {
      boolean deletes = route.method().equals("DELETE") && route != Route.MODEL_UNLABEL;
      storage
          .actions()
          .record(deletes ? Code.DELETION_REFUSED : Code.CHANGE_REFUSED, caller.name(), subject);
    } else {
      storage
          .actions()
          .record(
              Code.REQUEST_REFUSED,
              caller.name(),
              route.method()
                  + " "
                  + route.path().replaceFirst("\\{\\w+}", Matcher.quoteReplacement(subject)));
    }
    throw refusal;
  }
}
