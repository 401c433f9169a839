package io.trainyard.client;

import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.team.Person;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the name of a dataset for people. Runs refer to datasets by name or id; those that repeat
 * another run use the id. Immutable.
 *
 * @param byId the first name of each stored dataset
 * @param all every name of every stored dataset
 */
public record DatasetNames(Map<String, String> byId, Set<String> all) {
  public static final DatasetNames NONE = DatasetNames.of(Map.of());

  /** Short, because people wait for the names and can do without them. */
  private static final Duration LIMIT = Duration.ofSeconds(2);

  private static final int SHORT_ID = 8;
  private static final Pattern ID = Pattern.compile("[0-9a-f]{8,64}");
  private static final Pattern WHOLE_ID = Pattern.compile("\\b[0-9a-f]{64}\\b");

  public DatasetNames {
    byId = Map.copyOf(byId);
    all = Set.copyOf(all);
  }

  /** Names of datasets that have one each. */
  public static DatasetNames of(Map<String, String> byId) {
    return new DatasetNames(byId, Set.copyOf(byId.values()));
  }

  public static DatasetNames of(List<DatasetView> datasets) {
    return new DatasetNames(
        datasets.stream()
            .collect(Collectors.toMap(DatasetView::id, DatasetView::name, (a, b) -> a)),
        datasets.stream()
            .flatMap(dataset -> dataset.allNames().stream())
            .collect(Collectors.toSet()));
  }

  /**
   * Loads the names, but only if one of the texts contains an id. Without an answer of the cluster,
   * the beginnings of the ids have to do.
   */
  public static DatasetNames load(DatasetsClient datasets, Stream<String> texts) {
    if (texts.noneMatch(text -> ID.matcher(text).matches() || WHOLE_ID.matcher(text).find())) {
      return NONE;
    }
    try {
      return of(datasets.list(LIMIT));
    } catch (TrainyardException e) {
      return NONE;
    }
  }

  /** Returns whether a text looks like the id of a dataset or run, or the beginning of one. */
  public static boolean isId(String text) {
    return ID.matcher(text).matches();
  }

  /** Returns {@code alice:photos} if {@code photos} has found that dataset, else the reference. */
  public static String inFull(String reference, DatasetView found) {
    String full = ofPerson(found.submittedBy(), reference);
    return found.hasName(full) || full.equals(found.versionName()) ? full : reference;
  }

  /** The name under which the cluster stores what this person calls so; null is the host. */
  public static String ofPerson(@Nullable String person, String name) {
    return person == null ? name : person + Person.SEPARATOR + name;
  }

  /** Returns an empty text for a script, which has no dataset. */
  public String of(RunView run) {
    return run.asTraining()
        .map(training -> of(training.dataset(), training.datasetId()))
        .orElse("");
  }

  /**
   * The name of a dataset, or the first characters of its id if it was deleted. A text that is no
   * complete id may be a name, such as {@code 202401151030}, and stays as it is.
   *
   * @param requested the name or id with which the run was submitted
   * @param id the id of the dataset; null if it is not known yet
   */
  public String of(String requested, @Nullable String id) {
    if (!isId(requested)) {
      return requested;
    }
    String name = byId.get(id == null ? requested : id);
    return name == null ? shortened(requested) : name;
  }

  /** A text in which names replace the ids of datasets. */
  public String replaceIds(String text) {
    return WHOLE_ID.matcher(text).replaceAll(id -> Matcher.quoteReplacement(of(id.group(), null)));
  }

  private static String shortened(String id) {
    return WHOLE_ID.matcher(id).matches() ? id.substring(0, SHORT_ID) : id;
  }

  /** With the earlier versions of the datasets, which have names such as {@code trash@1}. */
  public static DatasetNames of(DatasetList list) {
    DatasetNames listed = of(list.datasets());
    Map<String, String> byId = new HashMap<>(listed.byId());
    byId.putAll(list.earlierVersions());
    return new DatasetNames(byId, listed.all());
  }
}
