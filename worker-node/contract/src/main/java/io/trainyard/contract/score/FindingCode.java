package io.trainyard.contract.score;

import io.trainyard.contract.internal.text.Sentences;
import java.util.List;

/**
 * What a {@link Finding} can say, with its values in brackets. Percentages are from 0 to 100, and
 * all numbers are rounded for display.
 */
public enum FindingCode {
  /**
   * The learning rate is too high (that rate, a better one, a layer, percent by which one step
   * changes its weights or 0 if that is unknown, the training loss in percent of that of guessing,
   * the iteration of that step, its update ratio). Version 0.5.0 gave only the first two, and 0.6.0
   * five.
   */
  LEARNING_RATE_TOO_HIGH,
  /** The interval includes the baseline (items). */
  NO_BETTER_THAN_GUESSING,
  /** A pretrained encoder would help (the error in percent of that of guessing, encoder). */
  PRETRAINED_WOULD_HELP,
  /** The validation loss still fell (epochs, of which the last so many, percent less loss). */
  TOO_FEW_EPOCHS,
  /** The training was too short to show a trend (epochs, iterations). */
  TOO_FEW_ITERATIONS,
  /** The model misses a rare class (class, its items, of which were found). */
  RARE_CLASS_MISSED,
  /** The model overfits (percent right on training items, percent right on others). */
  OVERFITTING,
  /** A regression overfits (error on training items, error on others). */
  OVERFITTING_NUMBERS,
  /** Two classes are confused (class, other class, items that got the other, all mistakes). */
  CLASSES_CONFUSED,
  /**
   * More data would help (training items, percent by which the error of a simple model falls from
   * half of the items to all).
   */
  MORE_DATA_WOULD_HELP,
  /**
   * The master had no way to the weights of the encoder that it would have chosen (that encoder).
   * This one stands before the estimate: see {@link Finding#leadsTheVerdict}.
   */
  WEAKER_MODEL,
  /**
   * The dataset has columns that determine the label (their names, the options that leave them
   * out). It stands before the estimate, too, and only in an assessment.
   */
  LABEL_GIVEN_AWAY,
  /** A worker of version 0.4 or older could not load the library with which it grows trees. */
  WITHOUT_TREES,
  /** In its backtests, a forecast was off by at least as much as its baseline. */
  FORECAST_NO_BETTER,
  /** It was off by less, but chance can explain that. */
  FORECAST_BARELY_BETTER,
  /** A model of tags overfits (F1 of a training item in percent, that of another). */
  OVERFITTING_TAGS,
  /** A tag is never found (tag, its items). */
  TAG_MISSED,
  /** A forecast has not seen its longest season twice (steps of its history, steps for that). */
  FORECAST_SHORT_HISTORY,
  /** The error of a forecast is more than half of the values themselves. */
  FORECAST_MOSTLY_CHANCE,
  /** A forecast has no column that is known in advance. */
  FORECAST_WITHOUT_PLANS,
  /** A forecast of weeks has Christmas, and its history has fewer than three of them. */
  FORECAST_CHRISTMAS_WEEK,
  /** The ranges leave out the backtests around a shock (first time, last time). */
  FORECAST_SHOCK,
  /** A threshold would help (the rare one of two classes, its items, of which are found now). */
  THRESHOLD_WOULD_HELP,
  /** Typical values add up to too little (by so many percent). */
  SUMS_FALL_SHORT,
  /** A continuation has kept the network of the run before it. It stands before the estimate. */
  NO_BETTER_EPOCH,
  /** Fine-tuning would help (items). */
  FINE_TUNING_WOULD_HELP,
  /**
   * Fine-tuning has helped (compared items, score with fine-tuning, score without, 0 for accuracy
   * or 1 for F1 or 2 for error or 3 for the F1 of a rare class, 1 if the gain is significant).
   */
  FINE_TUNING_HELPED,
  /** The run has stored the model with the frozen encoder (the same values). */
  FINE_TUNING_NO_BETTER,
  /** The same, because too few items could be compared (their number). */
  FINE_TUNING_UNPROVEN,
  /**
   * Fine-tuning reads only the start of long texts (cut texts, all texts, tokens that it reads).
   */
  TEXTS_CUT,
  /**
   * The learning rate is too low (that rate, a usual one, a layer, the size of its weights divided
   * by that of a step or 0 if that is unknown, the training loss in percent of that of guessing,
   * the iteration of that step, its update ratio).
   */
  LEARNING_RATE_TOO_LOW,
  /**
   * Most units of a layer pass on no gradient (layer, percent of its units, 0 if a lower rate is
   * the remedy or 1 for other layers or 2 for less weight decay, the iteration of that
   * measurement).
   */
  DEAD_UNITS,
  /**
   * The gradient shrinks on its way back (first layer, last layer, by which factor, 0 if ReLU is
   * the remedy or 1 for batch norm, the iteration of that measurement).
   */
  VANISHING_GRADIENTS,
  /**
   * A run that still trains overfits (its best epoch, its validation loss and its training loss in
   * percent of the loss of guessing).
   */
  VALIDATION_LOSS_RISES,
  /**
   * A run that still trains will end too early (epochs that are done, planned epochs, percent by
   * which the last one reduced the validation loss).
   */
  ENDS_TOO_EARLY,
  /**
   * The score is worse than that of guessing (items, score, score of guessing, 0 for accuracy or 1
   * for F1 or 2 for error).
   */
  WORSE_THAN_GUESSING,
  /** A run was short on purpose, and would gain from more epochs (its epochs, the usual ones). */
  QUICK_RUN,
  /**
   * A detector misses small objects (their number, the side in pixels below which an object is
   * small, percent found, percent found of larger objects or 0 if there are hardly any, 1 if the
   * items can be larger or else 0, that larger size as rows x columns).
   */
  OBJECTS_TOO_SMALL,
  /**
   * A detector misses small objects in pictures that it scales down (its resolution, percent found,
   * the small objects, the stored side).
   */
  RESOLUTION_TOO_LOW,
  /** A detector misses a rare class (class, its objects, of which were found). */
  RARE_OBJECTS_MISSED,
  /** A detector that is not good has had few pictures (training pictures). */
  FEW_PICTURES,
  /** Batch norm has too few items for its statistics (the batch size). */
  BATCH_TOO_SMALL,
  /**
   * A setting is so extreme that the network cannot learn (0 for dropout, 1 for weight decay, 2 to
   * 5 for rotation, shift, zoom and brightness, 6 for warmup epochs, or 7 for the clip norm; its
   * value).
   */
  EXTREME_SETTING,
  /** Mirroring changes labels (1 if it turns one class into another or else 0, these classes). */
  MIRRORING_HARMS,
  /** No gradient reaches the model of a script (iteration). */
  SCRIPT_NO_BACKWARD,
  /** A script takes no step (iteration, backward passes without one). */
  SCRIPT_NO_STEP,
  /** A script never clears its gradients (iteration). */
  SCRIPT_NO_ZERO_GRAD,
  /** A script clears its gradients before the step (iteration). */
  SCRIPT_GRADIENTS_LOST,
  /**
   * Layers of a script are frozen (iteration, the first of them, how many more, 1 if it has its
   * initial weights or else 0).
   */
  SCRIPT_LAYER_FROZEN,
  /** No optimizer has their parameters (the same values). */
  SCRIPT_LAYER_NOT_IN_OPTIMIZER,
  /** No gradient reaches them (the same values). */
  SCRIPT_LAYER_DETACHED,
  /**
   * The output of a script does not fit its loss (iteration, 0 for softmax or 1 for sigmoid before
   * cross-entropy, 2 for sigmoid before the binary one with logits, or 3 for NLL without
   * log-probabilities).
   */
  SCRIPT_OUTPUT_MISFITS_LOSS,
  /** A script trains in evaluation mode (iteration, a layer that this changes). */
  SCRIPT_EVAL_MODE,
  /** The inputs of a script are large (iteration, layer, their mean, their deviation). */
  SCRIPT_INPUTS_UNSCALED,
  /** They contain NaN or infinity (iteration, layer). */
  SCRIPT_INPUTS_NOT_FINITE,
  /**
   * The rate of a script is too high (iteration, layer, its update ratio, that rate, a better one).
   */
  SCRIPT_RATE_TOO_HIGH,
  /** It is too low (the same values). */
  SCRIPT_RATE_TOO_LOW,
  /** A scheduler has ended the learning early (step, the rate there, the highest rate). */
  SCRIPT_RATE_DECAYED,
  /**
   * Most units of a layer of a script pass on no gradient (iteration, layer, percent of its units).
   */
  SCRIPT_DEAD_UNITS,
  /**
   * The gradient of a script shrinks on its way back (iteration, first layer, last layer, by which
   * factor).
   */
  SCRIPT_VANISHING_GRADIENTS,
  /**
   * A script trains on sorted data (iteration, 1 if the line is known or else 0, that line, the
   * measured batches that were sorted, all of them).
   */
  SCRIPT_DATA_SORTED,
  /**
   * It validates on another scale (the same three, the mean and the deviation of those inputs, and
   * of the training's).
   */
  SCRIPT_VALIDATION_SCALE,
  /**
   * It validates with dropout or the statistics of batches (the same three, a layer, 0 in training
   * mode or 1 for a dropout that ignores the mode).
   */
  SCRIPT_VALIDATION_MODE,
  /** Its loss compares each output with all targets (the same three, their number). */
  SCRIPT_LOSS_BROADCASTS,
  /** Its logits come from a ReLU (the same three). */
  SCRIPT_RELU_ON_LOGITS,
  /** Its output cannot reach its targets (the same three, the last function, their percentage). */
  SCRIPT_TARGETS_UNREACHABLE,
  /** Its targets are the tokens of its input (the same three). */
  SCRIPT_TARGETS_ARE_INPUTS,
  /** It keeps layers in a plain list (the same three, the attribute). */
  SCRIPT_LAYERS_UNLISTED,
  /** It steps its scheduler too often (the same three, the class, its steps, its span). */
  SCRIPT_SCHEDULER_TOO_FAST,
  /**
   * The weight decay of a script outweighs the gradient (iteration, the decay, the percentage of
   * their size that the weights have kept, 1 if it is decoupled or else 0).
   */
  SCRIPT_DECAY_TOO_STRONG,
  /** All units of a layer of a script have the same weights (iteration, layer). */
  SCRIPT_UNITS_EQUAL,
  /** A script drops nearly all units (iteration, layer, their percentage). */
  SCRIPT_DROPOUT_TOO_STRONG,
  /** The loss of a script is NaN or infinite (its name in quotes, since which step). */
  SCRIPT_LOSS_NOT_FINITE,
  /** It has grown a lot (its name in quotes, its first value, its recent one). */
  SCRIPT_LOSS_EXPLODES,
  /**
   * A script overfits (the step of its lowest validation loss, that loss, the last one, the recent
   * training loss).
   */
  SCRIPT_OVERFITTING,
  /**
   * A script does not learn, and no rule knows why (its loss in percent, 0 if that is of its first
   * loss or 1 of that of guessing, 1 if it is watched or else 0).
   */
  SCRIPT_NOT_LEARNING;

  public Finding with(Remedy remedy, Object... values) {
    return new Finding(
        name(), List.of(values), Sentences.PLAIN.get("finding." + name(), values), remedy);
  }
}
