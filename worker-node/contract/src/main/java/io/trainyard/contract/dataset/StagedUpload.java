package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An upload that waits to be published or discarded. It becomes a dataset only when it is
 * published.
 *
 * @param status {@code "staged"}
 * @param id the same for the same files, options and name
 * @param name name of the future dataset
 * @param expiresAt when the upload is discarded unless it has been published
 * @param submittedBy the name of a person; null for the host
 */
public record StagedUpload(
    String status,
    String id,
    String name,
    Instant stagedAt,
    Instant expiresAt,
    UploadPreview preview,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String submittedBy) {}
