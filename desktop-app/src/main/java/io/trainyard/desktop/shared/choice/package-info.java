/** The dataset and the models that the forms propose, and the question before a long run. */
@NullMarked
package io.trainyard.desktop.shared.choice;

import org.jspecify.annotations.NullMarked;
