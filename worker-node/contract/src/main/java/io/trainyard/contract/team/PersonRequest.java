package io.trainyard.contract.team;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import org.jspecify.annotations.Nullable;

/**
 * Adds or changes a person. Null keeps a value; a new person then is a member with {@link
 * Person#DEFAULT_MAX_BYTES}.
 *
 * @param maxBytes 0 for no limit
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PersonRequest(@Nullable Role role, @Nullable Long maxBytes) {
  public PersonRequest {
    if (maxBytes != null && maxBytes < 0) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST, "maxBytes", "The storage limit must not be negative.");
    }
  }
}
