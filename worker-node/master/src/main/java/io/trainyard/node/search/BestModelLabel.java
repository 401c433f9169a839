package io.trainyard.node.search;

import io.trainyard.contract.run.RunNames;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.Search;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The label of a search's best model, such as {@code best-flowers}. */
final class BestModelLabel {
  private static final String PREFIX = "best-";
  private static final int LONGEST = 63;

  private BestModelLabel() {}

  /** A person's label ends with their name. No search takes a label from another's model. */
  static Optional<String> of(Search search, RunRegistry registry) {
    String name = search.spec().run().name();
    String person = search.spec().run().submittedBy();
    return of(name)
        .flatMap(label -> person == null ? Optional.of(label) : of(name + " " + person))
        .filter(label ->
            registry
                .withLabel(label)
                .map(Run::person)
                .orElse(search.person())
                .equals(search.person()));
  }

  /**
   * Returns empty if no user has named the search, or if the name has no character that a label can
   * have.
   */
  static Optional<String> of(@Nullable String name) {
    if (name == null || RunNames.isOfSearch(name)) {
      return Optional.empty();
    }
    String plain = Normalizer.normalize(name, Normalizer.Form.NFKD);
    String word =
        plain
            .toLowerCase(Locale.ROOT)
            .replaceAll("\\p{M}", "")
            .replaceAll("[^a-z0-9._]+", "-")
            .replaceAll("^-|-$", "");
    String label = PREFIX + word;
    return word.isEmpty()
        ? Optional.empty()
        : Optional.of(label.substring(0, Math.min(LONGEST, label.length())));
  }
}
