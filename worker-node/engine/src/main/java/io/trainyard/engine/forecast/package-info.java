/** The members of a forecast, their mean, and the backtests that judge it. */
package io.trainyard.engine.forecast;
