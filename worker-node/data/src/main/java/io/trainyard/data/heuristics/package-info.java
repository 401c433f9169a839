/** What the readers share when they guess the form of their input. */
@NullMarked
package io.trainyard.data.heuristics;

import org.jspecify.annotations.NullMarked;
