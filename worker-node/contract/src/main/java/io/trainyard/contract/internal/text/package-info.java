/** The catalogue of sentences for users, in all languages. */
@NullMarked
package io.trainyard.contract.internal.text;

import org.jspecify.annotations.NullMarked;
