/**
 * Measures the layers of a network beside its training step, see
 * docs/decisions/0050-layer-statistics.md. It needs neither native libraries nor the Vector API.
 */
@NullMarked
package io.trainyard.engine.probe;

import org.jspecify.annotations.NullMarked;
