package io.trainyard.contract.token;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.team.Grant;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A predict token without its secret.
 *
 * @param label the model label whose model the token may ask; null for all models
 * @param grant only in the store, for a person and for the tokens of a person
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TokenView(
    String id, String name, @Nullable String label, Instant createdAt, @Nullable Grant grant) {}
