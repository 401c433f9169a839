/**
 * Converts HEIC and AVIF pictures with a program that is installed, for the master and the control
 * center alike.
 */
@NullMarked
package io.trainyard.contract.internal.converter;

import org.jspecify.annotations.NullMarked;
