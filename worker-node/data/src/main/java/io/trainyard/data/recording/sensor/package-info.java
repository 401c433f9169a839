/** Joins the files of several sensors into one recording. */
@NullMarked
package io.trainyard.data.recording.sensor;

import org.jspecify.annotations.NullMarked;
