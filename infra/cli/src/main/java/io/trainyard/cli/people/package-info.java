/** The commands that invite, list and remove the people of a shared cluster. */
@NullMarked
package io.trainyard.cli.people;

import org.jspecify.annotations.NullMarked;
