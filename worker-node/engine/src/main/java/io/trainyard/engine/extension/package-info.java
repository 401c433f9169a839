/**
 * The training of forecasts, sounds, detectors and trees. It uses the rest of this module, which
 * knows it only through the lists of kinds, {@code ModelKinds} and {@code ModelLabels}, and through
 * the {@code Assessor}.
 */
@NullMarked
package io.trainyard.engine.extension;

import org.jspecify.annotations.NullMarked;
