/** The commands that search for good hyperparameters. */
@NullMarked
package io.trainyard.cli.search;

import org.jspecify.annotations.NullMarked;
