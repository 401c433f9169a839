/** The pages of the window, one package for each. No page knows another. */
@NullMarked
package io.trainyard.desktop.page;

import org.jspecify.annotations.NullMarked;
