/** Shapes that both the report and the control center draw. */
@NullMarked
package io.trainyard.contract.internal.chart;

import org.jspecify.annotations.NullMarked;
