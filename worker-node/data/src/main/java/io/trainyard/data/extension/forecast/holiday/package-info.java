/** The holidays of a forecast: those of a country, and dates that the user gives. */
@NullMarked
package io.trainyard.data.extension.forecast.holiday;

import org.jspecify.annotations.NullMarked;
