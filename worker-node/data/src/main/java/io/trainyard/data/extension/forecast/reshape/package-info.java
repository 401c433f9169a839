/** Reshapes wide tables, named periods and plan files into one row for each series and time. */
@NullMarked
package io.trainyard.data.extension.forecast.reshape;

import org.jspecify.annotations.NullMarked;
