package io.trainyard.engine.tuning;

import io.trainyard.data.item.ItemFile;
import io.trainyard.data.item.Split;
import java.nio.FloatBuffer;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The items on which a fine-tuned model is evaluated after the last epoch. All workers give them
 * the same indices: the test items come first, and then the first training items.
 *
 * @param firstTested the position of the first test item on this worker; training items begin at 0
 * @param tested the number of test items
 * @param assessed the number of training items that the assessment sees
 */
public record FinalItems(TunableEncoder encoder, int firstTested, int tested, int assessed) {
  /** The assessment sees a tenth of the training items, but at least this many. */
  private static final int MIN_ASSESSED_ITEMS = 200;

  private static final int MIN_ASSESSED_PER_CLASS = 15;

  public static FinalItems of(TunableEncoder encoder, ItemFile items, int classes) {
    int training = items.items(Split.TRAINING);
    int minAssessed = Math.max(MIN_ASSESSED_ITEMS, MIN_ASSESSED_PER_CLASS * classes);
    return new FinalItems(
        encoder,
        items.start(Split.TEST),
        items.items(Split.TEST),
        Math.min(training, Math.max(training / 10, minAssessed)));
  }

  public int size() {
    return tested + assessed;
  }

  /** Computes the output rows of consecutive indices on a helper, and returns them concatenated. */
  public float[] evaluate(float[] parameters, int first, int count) {
    encoder.setParameters(parameters);
    FloatBuffer all = FloatBuffer.allocate(count * encoder.outputRowSize());
    int[] positions =
        IntStream.range(first, first + count)
            .map(index -> index < tested ? firstTested + index : index - tested)
            .toArray();
    Stream.of(encoder.evaluate(positions)).forEach(all::put);
    return all.array();
  }

  /** Lets the owner use the helpers' output rows, so that it computes only those that they lack. */
  public void takeFrom(IntFunction<Optional<float[]>> helpers) {
    encoder.useRemoteOutputs(position -> indexOf(position).flatMap(helpers::apply));
  }

  private Optional<Integer> indexOf(int position) {
    return position < assessed
        ? Optional.of(tested + position)
        : Optional.of(position - firstTested).filter(index -> index >= 0 && index < tested);
  }
}
