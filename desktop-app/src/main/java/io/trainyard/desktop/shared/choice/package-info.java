/** The dataset that the forms propose, and the models that they offer for it. */
@NullMarked
package io.trainyard.desktop.shared.choice;

import org.jspecify.annotations.NullMarked;
