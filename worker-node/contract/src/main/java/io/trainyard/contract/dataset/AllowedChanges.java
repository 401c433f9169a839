package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.error.CodedReason;
import org.jspecify.annotations.Nullable;

/**
 * What a new version of a dataset may change. A single request can still be refused, for example if
 * it leaves one class.
 *
 * @param corrections whether items may be corrected, confirmed and left out, and classes renamed
 * @param additions whether items may be added
 * @param reason why not, in English; null if both are allowed
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AllowedChanges(
    boolean corrections,
    boolean additions,
    @Nullable String reason,
    @Nullable CodedReason codedReason) {
  public static final AllowedChanges ALL = new AllowedChanges(true, true, null, null);

  public static AllowedChanges none(CodedReason why) {
    return new AllowedChanges(false, false, why.sentence(), why);
  }

  public static AllowedChanges withoutAdditions(CodedReason why) {
    return new AllowedChanges(true, false, why.sentence(), why);
  }
}
