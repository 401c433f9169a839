/**
 * The list of the kinds of data. Trainyard's own modules share it; it is no part of the released
 * API.
 */
@NullMarked
package io.trainyard.contract.internal.kind;

import org.jspecify.annotations.NullMarked;
