/** Tables of series: finding their times, reading them, and the examples that a network learns. */
package io.trainyard.data.forecast;
