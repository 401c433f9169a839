/** What the detections of all kinds of data share. */
@NullMarked
package io.trainyard.data.detection;

import org.jspecify.annotations.NullMarked;
