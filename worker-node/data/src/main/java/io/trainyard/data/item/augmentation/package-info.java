/** Data augmentation: random shifts, turns and zooms of training pictures. */
@NullMarked
package io.trainyard.data.item.augmentation;

import org.jspecify.annotations.NullMarked;
