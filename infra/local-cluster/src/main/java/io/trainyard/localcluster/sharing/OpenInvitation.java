package io.trainyard.localcluster.sharing;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** An invitation for lending computers. Without a person, they get the rights of the host. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OpenInvitation(
    String id, @Nullable String person, int places, long placesLeft, Instant until) {}
