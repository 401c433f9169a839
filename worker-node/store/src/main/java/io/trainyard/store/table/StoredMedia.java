package io.trainyard.store.table;

import io.trainyard.contract.script.ScriptMedia;
import java.nio.charset.StandardCharsets;

/**
 * A picture, text or histogram of a run.
 *
 * @param batch the sequence of the batch in which it came
 * @param place its index in that batch
 */
public record StoredMedia(long batch, int place, ScriptMedia item) {
  public StoredMedia shortened() {
    return new StoredMedia(batch, place, item.shortened());
  }

  /** What counts towards the limit of a run. */
  public int bytes() {
    return switch (item) {
      case ScriptMedia.Picture picture -> picture.data().length;
      case ScriptMedia.Text text -> text.text().getBytes(StandardCharsets.UTF_8).length;
      case ScriptMedia.Histogram histogram -> 2 * Double.BYTES * histogram.edges().size();
    };
  }
}
