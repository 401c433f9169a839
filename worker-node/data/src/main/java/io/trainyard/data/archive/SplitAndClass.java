package io.trainyard.data.archive;

import io.trainyard.data.item.Split;
import java.util.Optional;

/**
 * Where a file belongs.
 *
 * @param className empty if nothing tells its class
 * @param group the same for files that must stay in one split; 0 for one that stands alone
 */
public record SplitAndClass(Split split, Optional<String> className, long group) {
  public static SplitAndClass of(Split split, Optional<String> className) {
    return new SplitAndClass(split, className, 0);
  }
}
