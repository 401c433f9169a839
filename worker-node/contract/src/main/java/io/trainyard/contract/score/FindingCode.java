package io.trainyard.contract.score;

import java.text.MessageFormat;
import java.util.List;
import java.util.Locale;

/**
 * What a {@link Finding} can say, with its values in brackets. Percentages are from 0 to 100, and
 * all numbers are rounded for display.
 */
public enum FindingCode {
  /** The model only guesses, after a training with an unusual rate (that rate, a usual one). */
  LEARNING_RATE_TOO_HIGH(
      "The learning rate of {0} may be too high. Start again with {1,number,0.######}."),
  /** The interval includes the baseline (items). */
  NO_BETTER_THAN_GUESSING(
      "On {0} items that it did not learn, the model is not clearly better than guessing. Check that the labels are right and that the inputs can tell them."),
  /** (the error in percent of that of guessing, encoder). */
  PRETRAINED_WOULD_HELP(
      "The network learned the photos from scratch, and still has {0} % of the error of guessing. The pretrained encoder {1} usually does much better."),
  /** The validation loss still fell (epochs, of which the last so many, percent less loss). */
  TOO_FEW_EPOCHS(
      "The model was still improving: the last {1,choice,1#epoch|1<{1} epochs} of {0} cut its validation loss by {2} %. Train it for longer."),
  /** The training was too short to show a trend (epochs, iterations). */
  TOO_FEW_ITERATIONS(
      "The model has hardly begun to learn: {0,choice,1#its epoch|1<its {0} epochs} had only {1} iterations. Train it for longer."),
  /** (class, its items, of which were found). */
  RARE_CLASS_MISSED(
      "The model finds only {2} of the {1} items of the rare class \"{0}\". Give rare classes more weight; that costs some false alarms."),
  /** (percent right on learned items, percent right on others). */
  OVERFITTING(
      "The model has memorised its training items: it gets {0} % of them right, but only {1} % of others. Make memorising harder."),
  /** (error on learned items, error on others). */
  OVERFITTING_NUMBERS(
      "The model has memorised its training items: it is off by {0,number,#,##0.############} on them, but by {1,number,#,##0.############} on others. Make memorising harder."),
  /** (class, other class, items of one that got the other, all mistakes). */
  CLASSES_CONFUSED(
      "\"{0}\" and \"{1}\" are taken for each other in {2} of the {3} mistakes. Look at those items: correct their labels, add clearer examples, or merge the classes."),
  /**
   * (training items, percent by which the error of a simple model falls from half of the items to
   * all).
   */
  MORE_DATA_WOULD_HELP(
      "More than these {0} items would probably help: going from half of them to all cuts the error of a nearest-neighbour model by {1} %."),
  /**
   * The master had no way to the weights of the encoder that it would have chosen (that encoder).
   * This one stands before the estimate: see {@link Finding#leadsTheVerdict}.
   */
  WEAKER_MODEL(
      "This is the weaker model: the pretrained encoder {0} could not be downloaded. For the better one, train with that encoder once the master can reach huggingface.co.");

  private final String pattern;

  FindingCode(String pattern) {
    this.pattern = pattern;
  }

  public Finding with(Remedy remedy, Object... values) {
    return new Finding(
        name(), List.of(values), new MessageFormat(pattern, Locale.US).format(values), remedy);
  }
}
