/** Shows where a model looks, and the filters and activations of its layers. */
@NullMarked
package io.trainyard.desktop.shared.explain;

import org.jspecify.annotations.NullMarked;
