/** Access control: checks of host name, origin and access token. */
@NullMarked
package io.trainyard.node.http.security;

import org.jspecify.annotations.NullMarked;
