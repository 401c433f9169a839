/** What is measured after a training so that predictions say how far they can be trusted. */
@NullMarked
package io.trainyard.engine.calibration;

import org.jspecify.annotations.NullMarked;
