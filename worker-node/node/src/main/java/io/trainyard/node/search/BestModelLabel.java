package io.trainyard.node.search;

import io.trainyard.contract.run.RunNames;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The label of a search's best model, such as {@code best-flowers}. */
final class BestModelLabel {
  private static final String PREFIX = "best-";
  private static final int LONGEST = 63;

  private BestModelLabel() {}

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
