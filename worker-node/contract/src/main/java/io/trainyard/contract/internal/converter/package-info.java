/**
 * Converts HEIC and AVIF pictures, and sounds, with a program that is installed. Trainyard's own
 * modules share it; it is no part of the released API.
 */
@NullMarked
package io.trainyard.contract.internal.converter;

import org.jspecify.annotations.NullMarked;
