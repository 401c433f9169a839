/** Chooses the splits of an upload so that the test shows how well new items are predicted. */
@NullMarked
package io.trainyard.data.split;

import org.jspecify.annotations.NullMarked;
