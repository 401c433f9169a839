/**
 * What the shell gives to every page: the connection, tasks, texts, navigation and notifications.
 */
@NullMarked
package io.trainyard.desktop.context;

import org.jspecify.annotations.NullMarked;
