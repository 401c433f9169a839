/**
 * The catalogue of sentences for users, in all languages. Trainyard's own modules share it; it is
 * no part of the released API.
 */
@NullMarked
package io.trainyard.contract.internal.text;

import org.jspecify.annotations.NullMarked;
