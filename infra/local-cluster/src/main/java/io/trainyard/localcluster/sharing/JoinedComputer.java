package io.trainyard.localcluster.sharing;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A computer that lends its cores to the cluster.
 *
 * @param person whose role it has; null if it has the rights of the host
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record JoinedComputer(String name, @Nullable String person, Instant joined) {}
