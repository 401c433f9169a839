package io.trainyard.node.team;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.team.Person;
import io.trainyard.node.lookup.ModelResolver;
import io.trainyard.node.lookup.NotFound;
import io.trainyard.node.lookup.RunResolver;
import io.trainyard.node.lookup.SearchLookup;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.Search;
import io.trainyard.node.service.Datasets;
import io.trainyard.node.service.Uploads;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a person means by a name: their own thing, else the host's, else anyone's. So nobody
 * can redirect another's commands by choosing the same name or label.
 */
record References(Person person, RunRegistry registry, Datasets datasets, Uploads uploads) {
  private static final Map<String, ErrorCode> UNKNOWN =
      Map.of(
          "run",
          ErrorCode.RUN_NOT_FOUND,
          "model",
          ErrorCode.MODEL_NOT_FOUND,
          "search",
          ErrorCode.SEARCH_NOT_FOUND,
          "dataset",
          ErrorCode.DATASET_NOT_FOUND);

  /**
   * A run, model, search, dataset or upload.
   *
   * @param reference means this thing to everyone
   * @param title its name for people
   */
  record Thing(String reference, String title, @Nullable String submittedBy) {
    /**
     * Names can be equal, so that of another's thing is followed by its owner, unless it begins
     * with that.
     */
    String titleFor(Person reader) {
      String owner = Person.nameOf(submittedBy);
      return reader.owns(submittedBy) || title.startsWith(owner + Person.SEPARATOR)
          ? title
          : title + " (" + owner + ")";
    }
  }

  /**
   * Returns empty if there is no such thing. Blocks only for a dataset.
   *
   * @param kind the name of a route's parameter
   */
  Optional<Thing> find(String kind, String reference) {
    return switch (kind) {
      case "run" -> run(scope -> new RunResolver(registry, scope).find(reference));
      case "model", "since" -> run(scope -> new ModelResolver(registry, scope).find(reference));
      case "search" -> search(reference);
      case "dataset" -> dataset(reference);
      case "upload" -> upload(reference);
      default -> Optional.empty();
    };
  }

  /**
   * Throws for the unknown thing in a path, unless the request repeats a run's deletion or is for
   * an upload.
   */
  void refuseUnknown(Map<String, String> path) {
    path.forEach((kind, reference) -> {
      ErrorCode code = UNKNOWN.get(kind);
      if (code != null && !(kind.equals("run") && registry.removed().contains(reference))) {
        throw new TrainyardException(
            code, "There is no " + kind + " " + Words.printable(reference) + ".");
      }
    });
  }

  private Optional<Thing> run(Function<Predicate<Run>, Optional<Run>> among) {
    return among
        .apply(run -> run.person().equals(person.name()))
        .or(() -> among.apply(run -> run.person().equals(Person.HOST)))
        .or(() -> among.apply(run -> true))
        .map(run ->
            new Thing(
                run.id(),
                Objects.requireNonNullElse(run.annotations().name(), run.id()),
                run.spec().submittedBy()));
  }

  private Optional<Thing> search(String reference) {
    return registry
        .searches()
        .find(reference)
        .or(() -> searchNamed(reference, person.name()))
        .or(() -> searchNamed(reference, Person.HOST))
        .or(() ->
            NotFound.asEmpty(
                ErrorCode.SEARCH_NOT_FOUND, () -> SearchLookup.find(registry, reference)))
        .map(search ->
            new Thing(
                search.id(),
                Objects.requireNonNullElse(search.spec().run().name(), search.id()),
                search.spec().run().submittedBy()));
  }

  private Optional<Search> searchNamed(String name, String owner) {
    return registry.searches().newestFirst().stream()
        .filter(search -> search.person().equals(owner) && name.equals(search.spec().run().name()))
        .findFirst();
  }

  /** The reference stays a name, because a name stands for all versions and an id for one. */
  private Optional<Thing> dataset(String reference) {
    return ownDataset(reference).or(() -> datasetCalled(reference));
  }

  /**
   * Also takes {@code host:photos}, with which a person reaches the host's dataset of the same name
   * as theirs.
   */
  Optional<Thing> ownDataset(String name) {
    String ofHost = Person.HOST + Person.SEPARATOR;
    if (person.submitter() != null && name.startsWith(ofHost)) {
      return datasetCalled(name.substring(ofHost.length()))
          .filter(found -> found.submittedBy() == null);
    }
    return person.submitter() == null
        ? Optional.empty()
        : datasetCalled(person.name() + Person.SEPARATOR + name)
            .filter(found -> person.owns(found.submittedBy()));
  }

  private Optional<Thing> datasetCalled(String reference) {
    return NotFound.asEmpty(ErrorCode.DATASET_NOT_FOUND, () -> datasets.find(reference))
        .map(view ->
            new Thing(
                reference,
                view.hasName(reference) ? reference : view.versionName(),
                view.submittedBy()));
  }

  private Optional<Thing> upload(String id) {
    return uploads.staged(id).map(upload -> new Thing(id, upload.name(), upload.submittedBy()));
  }
}
