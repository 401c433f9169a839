package io.trainyard.data.picture.file;

/**
 * A decoded picture. Its file may have more pixels than were decoded.
 *
 * @param width the width in the file, after the picture was turned upright
 * @param height height in the file, after the picture was turned upright
 * @param brightest the largest value in a file with 16 bits; 0 for other files
 */
public record DecodedPicture(RgbPixels pixels, int width, int height, int brightest) {}
