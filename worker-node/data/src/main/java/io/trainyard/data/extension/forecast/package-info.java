/**
 * Tables of series: finding their times, reading them, and the examples that a network trains on.
 */
package io.trainyard.data.extension.forecast;
