/** Reads recordings in all their forms, for datasets and for predictions. */
@NullMarked
package io.trainyard.data.recording;

import org.jspecify.annotations.NullMarked;
