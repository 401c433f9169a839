/** The checks of whether this computer can run Trainyard. */
@NullMarked
package io.trainyard.localcluster.doctor;

import org.jspecify.annotations.NullMarked;
