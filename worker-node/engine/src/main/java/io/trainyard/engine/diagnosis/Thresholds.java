package io.trainyard.engine.diagnosis;

import java.math.BigDecimal;
import java.math.MathContext;

/** The limits that the rules for Trainyard's networks and those for users' scripts share. */
public final class Thresholds {
  /** A rate is unusual from this factor above or below the usual one. */
  public static final double UNUSUAL_RATE = 8;

  // These are levels of the training loss, from 0 for the right answers to 1 for guessing.
  public static final double LEARNED = 0.15;
  public static final double PARTLY_LEARNED = 0.25;
  public static final double MEMORISED = 0.5;

  /** This is a level of the validation loss minus the training loss, on the same scale. */
  public static final double HARMFUL_GAP = 0.5;

  /** The validation loss swings, so a gap must last for so many epochs. */
  public static final int LASTING_EPOCHS = 3;

  /** Every run starts with a high loss, so in a long one a warning waits so many iterations. */
  public static final int SETTLING_ITERATIONS = 300;

  /** A step that changes the median layer by this share overwrites what it has learned. */
  public static final double LARGE_STEP = 0.05;

  /** Healthy ReLU layers have idle units, too, so nearly all of a layer must be dead. */
  public static final double MOSTLY_DEAD = 0.9;

  /** Gradients always differ between layers; from this factor on, the first hardly learns. */
  public static final double VANISHING = 30;

  private Thresholds() {}

  /** Keeps the two digits that a finding quotes of a finite figure. */
  public static double rounded(double value) {
    return new BigDecimal(value, new MathContext(2)).doubleValue();
  }
}
