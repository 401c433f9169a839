/** The models that the forms offer for a dataset. */
@NullMarked
package io.trainyard.desktop.choice;

import org.jspecify.annotations.NullMarked;
