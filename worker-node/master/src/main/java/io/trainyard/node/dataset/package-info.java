/** Stores, lists and deletes datasets. Package {@code dataset.stored} reads them. */
@NullMarked
package io.trainyard.node.dataset;

import org.jspecify.annotations.NullMarked;
