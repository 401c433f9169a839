/** Shapes that both the report and the control center draw; no part of the released API. */
@NullMarked
package io.trainyard.contract.internal.chart;

import org.jspecify.annotations.NullMarked;
