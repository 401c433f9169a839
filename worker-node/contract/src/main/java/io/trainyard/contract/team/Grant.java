package io.trainyard.contract.team;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * What the table of tokens stores beside a name: for a person the role and the limit, and for a
 * token of that person neither.
 *
 * @param computer see {@link PersonToken}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Grant(@Nullable Role role, @Nullable Long maxBytes, @Nullable String computer) {}
