package io.trainyard.contract.score;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether a model is better than an earlier one, judged on the items that both were tested on.
 *
 * @param outcome {@value #BETTER}, {@value #WORSE}, {@value #WITHIN_NOISE} or {@value #UNKNOWN}
 * @param sinceRunId the run of the earlier model; empty if there is none
 * @param before with {@code after}, by the later labels; both are null if the outcome is unknown
 * @param low the lower end of the 95 % interval of the gain, which is positive if the model is
 *     better: a difference of shares, or the fall of the error
 * @param high its upper end
 * @param fixed items that only the earlier model got wrong; for tags and numbers, that are closer
 *     now
 * @param broken items that only the later model gets wrong, or that are farther off now
 * @param caveats for an unknown outcome exactly one of {@value #NO_EARLIER_MODEL}, {@value
 *     #OTHER_DATASET}, {@value #NO_ANSWERS}, {@value #NO_MODEL} and {@value #FEW_SHARED_ITEMS};
 *     else any of {@value #ONLY_MISTAKES}, {@value #OWN_ANSWERS}, {@value #CLASSES_MERGED}, {@value
 *     #CLASSES_ADDED}, {@value #OTHER_SETTINGS} and {@value #GROUPS_UNKNOWN}
 * @param sentence all this in English
 * @param relevance null until the master has compared the two runs
 * @param scoreMetric MAP50 for detectors, whose scores are called accuracies; otherwise null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Improvement(
    String outcome,
    String sinceRunId,
    long sharedItems,
    @Nullable Score before,
    @Nullable Score after,
    @Nullable Double low,
    @Nullable Double high,
    int fixed,
    int broken,
    List<String> caveats,
    String sentence,
    @Nullable Relevance relevance,
    @Nullable ScoreMetric scoreMetric) {
  public static final String BETTER = "better";
  public static final String WORSE = "worse";
  public static final String WITHIN_NOISE = "withinNoise";
  public static final String UNKNOWN = "unknown";

  /** No earlier version of the dataset has a model. */
  public static final String NO_EARLIER_MODEL = "noEarlierModel";

  /** The other model is not of this dataset or of an earlier version that is still stored. */
  public static final String OTHER_DATASET = "otherDataset";

  /**
   * A model has no stored answers: it was imported, forecasts, or comes from an older Trainyard.
   */
  public static final String NO_ANSWERS = "noAnswers";

  /** One of the runs has not succeeded, or its model has been removed. */
  public static final String NO_MODEL = "noModel";

  /** Both answered fewer than 20 items, or fewer than 10 pictures with boxes. */
  public static final String FEW_SHARED_ITEMS = "fewSharedItems";

  /**
   * At least 80 % of the corrected and left-out items were mistakes of the earlier model, which
   * flatters both scores.
   */
  public static final String ONLY_MISTAKES = "onlyMistakes";

  /** The difference would be clear, but changes that followed a model's answers can explain it. */
  public static final String OWN_ANSWERS = "ownAnswers";

  /** Classes were merged; they count as one for both models. */
  public static final String CLASSES_MERGED = "classesMerged";

  /** Only the later model knows some classes, whose added items are not compared. */
  public static final String CLASSES_ADDED = "classesAdded";

  /** The model types or the hyperparameters differ. */
  public static final String OTHER_SETTINGS = "otherSettings";

  /**
   * Items were added to data with groups; those that belong to an old group flatter the later
   * model.
   */
  public static final String GROUPS_UNKNOWN = "groupsUnknown";

  public Improvement {
    caveats = List.copyOf(caveats);
  }

  /**
   * Whether the comparison is worth showing to a user who has not asked for it.
   *
   * @param sameData whether there is an earlier run on this dataset or on a version of it
   * @param addsToVerdict false if the verdict of the later model already says all that is known
   */
  public record Relevance(boolean sameData, boolean addsToVerdict) {}

  /** The {@link #relevance}. Without one, a comparison with an outcome is relevant. */
  public Relevance relevanceOrDefault() {
    return relevance == null ? new Relevance(!outcome.equals(UNKNOWN), true) : relevance;
  }

  public Improvement with(Relevance judged) {
    return new Improvement(
        outcome,
        sinceRunId,
        sharedItems,
        before,
        after,
        low,
        high,
        fixed,
        broken,
        caveats,
        sentence,
        judged,
        scoreMetric);
  }
}
