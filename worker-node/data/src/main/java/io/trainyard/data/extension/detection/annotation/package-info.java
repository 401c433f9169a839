/** Reads the boxes that labelling tools export beside pictures, and makes them labels. */
@NullMarked
package io.trainyard.data.extension.detection.annotation;

import org.jspecify.annotations.NullMarked;
