package io.trainyard.data.archive;

import io.trainyard.data.staging.ItemStaging.DestinationSplit;
import java.util.Optional;

/**
 * Where a picture belongs.
 *
 * @param className empty if nothing tells its class
 */
public record SplitAndClass(DestinationSplit split, Optional<String> className) {}
