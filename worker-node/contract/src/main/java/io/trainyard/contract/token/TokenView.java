package io.trainyard.contract.token;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A predict token without its secret.
 *
 * @param label the model label whose model the token may ask; null for all models
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TokenView(String id, String name, @Nullable String label, Instant createdAt) {}
