/** Reads pictures with boxes, for object detection. */
@NullMarked
package io.trainyard.data.extension.detection;

import org.jspecify.annotations.NullMarked;
