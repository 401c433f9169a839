/**
 * What each kind of data implements: reading uploads, showing stored items and preparing new ones.
 */
@NullMarked
package io.trainyard.data.kind;

import org.jspecify.annotations.NullMarked;
