/**
 * Fine-tuning: the passes through the tail of an encoder and the head, and the items on the disk.
 */
@NullMarked
package io.trainyard.engine.tuning;

import org.jspecify.annotations.NullMarked;
