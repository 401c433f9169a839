/** Health checks of the services that a node depends on. */
@NullMarked
package io.trainyard.node.health;

import org.jspecify.annotations.NullMarked;
