/**
 * Time series forecasting: the ensemble of forecasters, its backtests and its prediction intervals.
 */
package io.trainyard.engine.extension.forecast;
