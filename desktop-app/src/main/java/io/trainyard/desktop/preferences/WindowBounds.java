package io.trainyard.desktop.preferences;

/** Position and size of the window in pixels while it is not maximized. */
public record WindowBounds(double x, double y, double width, double height, boolean maximized) {}
