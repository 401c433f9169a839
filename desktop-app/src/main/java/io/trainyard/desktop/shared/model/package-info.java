/** The tabs of a model that try it, and that save, label and share it. */
@NullMarked
package io.trainyard.desktop.shared.model;

import org.jspecify.annotations.NullMarked;
