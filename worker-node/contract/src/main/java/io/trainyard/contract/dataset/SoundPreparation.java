package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How a clip becomes an item: mono samples from -1 to 1 at {@value #RATE} Hz, as floats. Zeros fill
 * the item after a shorter clip, and the model does not hear them. Longer clips are cut.
 *
 * @param samples of an item
 * @param numberLabel set if the label is a number
 * @param tagLabel set if the label is tags
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SoundPreparation(
    int samples, @Nullable NumberLabel numberLabel, @Nullable TagLabel tagLabel)
    implements Preparation {
  public static final int RATE = 16_000;

  /** The model gets at least a tenth of a second, padded with zeros if necessary. */
  public static final int MIN_SAMPLES = RATE / 10;

  public static final int MAX_SAMPLES = 10 * RATE;

  public SoundPreparation {
    if (samples < MIN_SAMPLES || samples > MAX_SAMPLES) {
      throw new IllegalArgumentException("clips of " + samples + " samples are impossible");
    }
  }

  public List<Integer> itemShape() {
    return List.of(samples);
  }

  /** Returns how many samples of an item the model uses. */
  public static int length(float[] item) {
    int length = item.length;
    while (length > MIN_SAMPLES && item[length - 1] == 0) {
      length--;
    }
    return length;
  }

  @Override
  public FolderUse folderUse() {
    return FolderUse.WHOLE;
  }

  @Override
  public Set<String> timeColumns() {
    return Set.of("from", "to");
  }

  @Override
  public Preparation withNumberLabel(NumberLabel scale) {
    return new SoundPreparation(samples, scale, tagLabel);
  }
}
