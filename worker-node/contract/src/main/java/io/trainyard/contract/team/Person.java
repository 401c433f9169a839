package io.trainyard.contract.team;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.error.ErrorCode;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A person who uses the cluster.
 *
 * @param maxBytes how much a member's datasets, models and checkpoints may take; null for no limit
 * @param usedBytes how much they take; null unless the request asked for it
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Person(
    String name,
    Role role,
    @Nullable Long maxBytes,
    @Nullable Long usedBytes,
    List<PersonToken> tokens) {
  /**
   * The name of whoever has the cluster's access token. Their things have no {@code submittedBy}.
   */
  public static final String HOST = "host";

  /** Stands for the caller in the query parameter {@code submittedBy}. */
  public static final String ME = "me";

  /** The beginning of the secret of each person's token. */
  public static final String TOKEN_PREFIX = "tyu_";

  /** Stands between a person's name and the name that they gave a dataset: {@code alice:photos}. */
  public static final String SEPARATOR = ":";

  public static final long DEFAULT_MAX_BYTES = 10_000_000_000L;

  public static final int MAX_NAME_LENGTH = 24;

  private static final Pattern NAME =
      Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}._-]{0," + (MAX_NAME_LENGTH - 1) + "}");

  public Person {
    tokens = List.copyOf(tokens);
  }

  /** Returns a name as it is stored, in lower case; throws INVALID_REQUEST if it is invalid. */
  public static String checkName(String given) {
    String name = Normalizer.normalize(given.strip(), Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
    if (!NAME.matcher(name).matches() || name.equals(HOST) || name.equals(ME)) {
      throw Denial.PERSON_NAME.of(ErrorCode.INVALID_REQUEST);
    }
    return name;
  }

  public static String nameOf(@Nullable String submittedBy) {
    return submittedBy == null ? HOST : submittedBy;
  }

  /** What this person's things have as {@code submittedBy}. */
  public @Nullable String submitter() {
    return name.equals(HOST) ? null : name;
  }

  public boolean owns(@Nullable String submittedBy) {
    return Objects.equals(submitter(), submittedBy);
  }
}
