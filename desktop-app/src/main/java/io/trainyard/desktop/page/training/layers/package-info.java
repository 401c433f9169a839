/** The dialog in which users edit the layers of a network. */
@NullMarked
package io.trainyard.desktop.page.training.layers;

import org.jspecify.annotations.NullMarked;
