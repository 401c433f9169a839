/** Trying a model on items and files, and saving, labelling and serving it. */
@NullMarked
package io.trainyard.desktop.shared.model;

import org.jspecify.annotations.NullMarked;
