/** Scatter plots and parallel coordinates of separate items, such as trials. */
@NullMarked
package io.trainyard.desktop.chart.items;

import org.jspecify.annotations.NullMarked;
