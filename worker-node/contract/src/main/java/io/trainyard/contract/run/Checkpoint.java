package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.score.Score;
import org.jspecify.annotations.Nullable;

/**
 * A saved state of training from which a run can continue.
 *
 * @param blobId id of the stored file: the SHA-256 of its bytes in hex
 * @param bytes size of the file
 * @param epoch epoch in which it was saved, from 1
 * @param iteration iterations completed, counted over all epochs
 * @param validationAccuracy validation accuracy from 0 to 1 if it was saved at the end of an epoch,
 *     else null
 * @param validationError mean absolute error on the validation split; null unless the label is a
 *     number
 * @param totalIterations planned when it was saved; null from 0.4.0 and older
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Checkpoint(
    String blobId,
    long bytes,
    int epoch,
    long iteration,
    @Nullable Double validationAccuracy,
    @Nullable Double validationError,
    @Nullable Long totalIterations) {

  /** The same checkpoint of a run with so many iterations; 0 if they are unknown. */
  public Checkpoint outOf(long total) {
    return new Checkpoint(
        blobId,
        bytes,
        epoch,
        iteration,
        validationAccuracy,
        validationError,
        total > 0 ? total : null);
  }

  public @Nullable Score validationScore() {
    return Score.of(validationAccuracy, validationError);
  }
}
