package io.trainyard.contract.score;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a run has changed and whether that helped, and what its own advice would change.
 *
 * @param effect null unless the run is a clone or a continuation of a run that still exists, or has
 *     followed the advice of one
 * @param advice one for each finding of its result whose remedy changes settings
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RunChanges(String runId, @Nullable Effect effect, List<Advice> advice) {
  public RunChanges {
    advice = List.copyOf(advice);
  }

  /**
   * The comparison with the earlier run.
   *
   * @param improvement null until the run has succeeded
   * @param validationBefore with {@code validationAfter}, the last validation scores of the two
   *     runs; null unless they stand in for the comparison, because one of the runs has no model
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Effect(
      String sinceRunId,
      List<SettingChange> settings,
      @Nullable Improvement improvement,
      @Nullable Score validationBefore,
      @Nullable Score validationAfter) {
    public Effect {
      settings = List.copyOf(settings);
    }
  }

  /**
   * What the remedy of a finding changes.
   *
   * @param code that of the {@link Finding}
   */
  public record Advice(String code, List<SettingChange> settings) {
    public Advice {
      settings = List.copyOf(settings);
    }
  }
}
