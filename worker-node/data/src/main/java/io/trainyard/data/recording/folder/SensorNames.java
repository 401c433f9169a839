package io.trainyard.data.recording.folder;

import io.trainyard.data.archive.ArchivePath;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the names of files say about the sensors that wrote them. */
final class SensorNames {
  private static final String MOTION =
      "(?:(?:linear|total|user|watch)[ _]?)?(?:acc|accel|accelerometer|acceleration|gyro?|gyroscope"
          + "|mag|magnetometer|magnetic[ _]?field|gravity|orientation)(?:[ _]?uncalibrated)?";
  private static final Pattern IN_NAME =
      Pattern.compile("(?i)(?<!\\p{L})(" + MOTION + ")(?!\\p{L})(?:_[\\d.]+Hz)?");

  /** Words such as light can also describe a recording, so these count only as a whole name. */
  private static final Pattern WHOLE_NAME =
      Pattern.compile(
          "(?i)"
              + MOTION
              + "|(watch)?(barometer|pressure|location|gps|compass|microphone|light|proximity"
              + "|pedometer|heart[ _]?rate|wristmotion|battery|brightness|network|raw data)");

  private static final Pattern METADATA = Pattern.compile("(?i).*metadata|annotation|tags|readme");
  private static final Pattern META_FOLDER = Pattern.compile("(?s)(.*/)?meta/(device|time)\\.\\w+");

  /** A name such as walk3_gyro: the sensor gyro of the recording walk3. */
  record Parts(String sensor, String recording) {}

  private SensorNames() {}

  /**
   * The name of a table without its ending. Phyphox has two names for one sensor, on Android and on
   * iOS.
   */
  static String of(ArchivePath file) {
    return file.file()
        .substring(0, file.file().lastIndexOf('.'))
        .replace("Linear Acceleration", "Linear Accelerometer");
  }

  static boolean isSensor(ArchivePath file) {
    return WHOLE_NAME.matcher(of(file)).matches();
  }

  /** Returns empty unless the name has a sensor and something else. */
  static Optional<Parts> parts(ArchivePath file) {
    Matcher name = IN_NAME.matcher(of(file));
    if (isSensor(file) || !name.find()) {
      return Optional.empty();
    }
    String sensor = name.group(1);
    return Optional.of(new Parts(sensor, name.replaceFirst("").replaceAll("^[ _.-]|[ _.-]$", "")));
  }

  /** Recognises the files in which Sensor Logger and phyphox describe a recording. */
  static boolean isMetadata(ArchivePath file) {
    return isInMetaFolder(file) || METADATA.matcher(of(file)).matches();
  }

  static boolean mayBeNotes(ArchivePath file) {
    return file.ending().equals("txt") && !isSensor(file) && parts(file).isEmpty();
  }

  static List<String> folderOf(ArchivePath file) {
    return file.folders().subList(0, file.folders().size() - (isInMetaFolder(file) ? 1 : 0));
  }

  private static boolean isInMetaFolder(ArchivePath file) {
    return META_FOLDER.matcher(file.whole()).matches();
  }
}
