/**
 * Converts HEIC and AVIF pictures, and sounds, with a program that is installed on the computer.
 */
@NullMarked
package io.trainyard.system.converter;

import org.jspecify.annotations.NullMarked;
