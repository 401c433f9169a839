package io.trainyard.contract.team;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A token of a person, who has one for each invitation.
 *
 * @param computer the computer that lends its cores with this token; otherwise null
 * @param secret only in the answer that creates the token, since the cluster keeps only its hash
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PersonToken(
    String id, @Nullable String computer, Instant createdAt, @Nullable String secret) {
  @Override
  public String toString() {
    return "PersonToken[" + id + "]";
  }
}
