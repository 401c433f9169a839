/** Reads recordings in all their forms, for datasets and for predictions. */
@NullMarked
package io.trainyard.data.series;

import org.jspecify.annotations.NullMarked;
