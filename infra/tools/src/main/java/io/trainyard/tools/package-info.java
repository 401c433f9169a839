/** The commands that measure and stress Trainyard. */
@NullMarked
package io.trainyard.tools;

import org.jspecify.annotations.NullMarked;
