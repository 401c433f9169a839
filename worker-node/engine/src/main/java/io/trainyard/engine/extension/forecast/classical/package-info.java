/** Statistical forecasters that are fitted to each series separately, in milliseconds. */
package io.trainyard.engine.extension.forecast.classical;
