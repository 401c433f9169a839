/** What all commands share: base classes, access to the cluster and usage errors. */
@NullMarked
package io.trainyard.cli.command;

import org.jspecify.annotations.NullMarked;
