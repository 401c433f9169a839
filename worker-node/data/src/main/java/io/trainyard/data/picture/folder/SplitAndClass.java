package io.trainyard.data.picture.folder;

import io.trainyard.data.staging.ItemStaging.TargetSplit;
import java.util.Optional;

/**
 * Where a picture belongs.
 *
 * @param className empty if nothing tells its class
 */
public record SplitAndClass(TargetSplit split, Optional<String> className) {}
