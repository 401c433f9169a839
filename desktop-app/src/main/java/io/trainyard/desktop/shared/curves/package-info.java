/** The metrics of runs, and the charts that draw them as curves. */
@NullMarked
package io.trainyard.desktop.shared.curves;

import org.jspecify.annotations.NullMarked;
