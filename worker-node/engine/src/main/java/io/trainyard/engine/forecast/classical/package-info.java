/** Forecasters that are fitted to each series alone, in milliseconds. */
package io.trainyard.engine.forecast.classical;
