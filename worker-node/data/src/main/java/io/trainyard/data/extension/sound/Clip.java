package io.trainyard.data.extension.sound;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.item.Split;

/**
 * A decoded file of a dataset.
 *
 * @param label its class, its joined tags, or the text of its number
 * @param group from a table beside it; 0 without one
 * @param peak the size of its largest sample
 */
record Clip(ArchivePath path, Split split, String label, long group, int samples, float peak) {}
