/** How the window shows series and their forecasts. */
package io.trainyard.desktop.kind.forecast;
