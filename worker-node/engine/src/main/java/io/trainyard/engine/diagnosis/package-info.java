/** Finds out why a network does not learn well, while it trains and for its result. */
@NullMarked
package io.trainyard.engine.diagnosis;

import org.jspecify.annotations.NullMarked;
