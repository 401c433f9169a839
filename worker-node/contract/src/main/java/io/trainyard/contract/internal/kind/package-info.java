/** The list of the kinds of data. */
@NullMarked
package io.trainyard.contract.internal.kind;

import org.jspecify.annotations.NullMarked;
