/** Judges a detector: the matching of boxes, the mean average precision, and its threshold. */
@NullMarked
package io.trainyard.engine.extension.detection.score;

import org.jspecify.annotations.NullMarked;
