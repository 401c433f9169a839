/** Tokens that can only predict. */
@NullMarked
package io.trainyard.contract.token;

import org.jspecify.annotations.NullMarked;
