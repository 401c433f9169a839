package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of storing a dataset.
 *
 * @param status {@code "stored"}, or {@code "present"} if the same data was already stored
 * @param copies how many Cassandra nodes hold each chunk
 * @param seconds duration of the request
 * @param otherName the requested name, if the data was already stored with the name {@code name};
 *     it is a further name of the dataset now
 * @param earlierVersion what to call the data, such as {@code trash@1}, if the requested name means
 *     a later version of it
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StoreAnswer(
    String status,
    String id,
    String name,
    String source,
    boolean synthetic,
    long items,
    int chunks,
    long rawBytes,
    long storedBytes,
    int copies,
    double seconds,
    @Nullable String otherName,
    @Nullable String earlierVersion) {

  /** The name by which a run gets exactly this data. */
  public String reference() {
    return earlierVersion != null ? earlierVersion : Objects.requireNonNullElse(otherName, name);
  }
}
