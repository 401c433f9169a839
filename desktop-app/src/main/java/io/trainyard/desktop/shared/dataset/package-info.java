/** Choosing files for a dataset, and showing its items and classes. */
@NullMarked
package io.trainyard.desktop.shared.dataset;

import org.jspecify.annotations.NullMarked;
