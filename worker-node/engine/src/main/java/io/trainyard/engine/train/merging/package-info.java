/**
 * Merges the changes that several computers make to one network. By default, the {@link
 * ParameterServer} adds each change when it arrives. With {@code --workers}, the {@link
 * ParameterAverager} averages the networks after each round.
 */
@NullMarked
package io.trainyard.engine.train.merging;

import org.jspecify.annotations.NullMarked;
