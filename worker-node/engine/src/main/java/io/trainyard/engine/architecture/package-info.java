/** What distinguishes the networks of the model types, one class for each. */
@NullMarked
package io.trainyard.engine.architecture;

import org.jspecify.annotations.NullMarked;
