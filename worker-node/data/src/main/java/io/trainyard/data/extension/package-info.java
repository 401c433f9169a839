/**
 * The readers of forecasts, sounds and boxes. They use the rest of this module, which knows them
 * only through {@link io.trainyard.data.DataKinds}.
 */
@NullMarked
package io.trainyard.data.extension;

import org.jspecify.annotations.NullMarked;
