package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A run that has ended, with all data another cluster needs to show and continue it. Exports
 * contain this record, and the importing cluster writes it to its journal.
 *
 * @param view the run as in REST answers
 * @param origin the cluster that trained the run
 * @param requestHash hash of the submitted request, which identifies a repeated submission
 * @param labels labels of its model
 * @param blobId its model file or, without a model, the checkpoint to continue from; null if there
 *     is neither
 * @param threshold the one stored with its model; null if there is none
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EndedRun(
    RunView view,
    Origin origin,
    String requestHash,
    List<String> labels,
    @Nullable String blobId,
    @Nullable Double threshold) {
  public EndedRun {
    labels = List.copyOf(labels);
  }
}
