package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.error.CodedReason;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the master trains on a dataset if a request leaves the model type to it.
 *
 * @param hyperparameters the defaults of such a run; they name its encoder, if it has one
 * @param quick null unless the training takes minutes
 */
public record Recommendation(
    ModelType model,
    Hyperparameters hyperparameters,
    ModelChoice choice,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable QuickRun quick) {

  /** The same with one more sentence. */
  public Recommendation because(CodedReason why) {
    List<CodedReason> all = Stream.concat(choice.codedReasons().stream(), Stream.of(why)).toList();
    return new Recommendation(model, hyperparameters, ModelChoice.of(all), quick);
  }
}
