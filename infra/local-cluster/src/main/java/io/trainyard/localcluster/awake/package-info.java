/** Keeps the computer from going to sleep while it trains, or serves computers that train. */
@NullMarked
package io.trainyard.localcluster.awake;

import org.jspecify.annotations.NullMarked;
