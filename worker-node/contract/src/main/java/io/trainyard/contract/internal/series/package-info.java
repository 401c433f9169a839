/** Curves with any names, thinned so that a chart of any run takes about the same time. */
@NullMarked
package io.trainyard.contract.internal.series;

import org.jspecify.annotations.NullMarked;
