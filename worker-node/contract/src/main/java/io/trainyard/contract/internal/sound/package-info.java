/**
 * Clips as they travel between nodes and programs. Trainyard's own modules share it; it is no part
 * of the released API.
 */
@NullMarked
package io.trainyard.contract.internal.sound;

import org.jspecify.annotations.NullMarked;
