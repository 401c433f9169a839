/** Forecasts: the steps of time, the stored history of series, and what a forecast shows. */
package io.trainyard.contract.forecast;
