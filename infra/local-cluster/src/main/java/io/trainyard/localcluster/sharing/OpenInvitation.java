package io.trainyard.localcluster.sharing;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** An invitation for lending computers. Without a person, it is for the host's own, or a room. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OpenInvitation(
    String id, @Nullable String person, int places, long placesLeft, Instant until) {}
