/** {@code trainyard doctor}: checks whether this computer can run Trainyard. */
@NullMarked
package io.trainyard.cli.doctor;

import org.jspecify.annotations.NullMarked;
