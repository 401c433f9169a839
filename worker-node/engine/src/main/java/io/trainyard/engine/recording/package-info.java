/** The models of recordings, which are time series with one or more channels. */
@NullMarked
package io.trainyard.engine.recording;

import org.jspecify.annotations.NullMarked;
