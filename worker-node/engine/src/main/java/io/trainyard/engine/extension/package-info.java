/**
 * The training of forecasts, sounds, detectors and trees. It uses the rest of this module, which
 * knows it only through the list of kinds, {@code ModelKinds}.
 */
@NullMarked
package io.trainyard.engine.extension;

import org.jspecify.annotations.NullMarked;
