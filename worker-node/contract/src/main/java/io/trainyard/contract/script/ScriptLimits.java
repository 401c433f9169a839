package io.trainyard.contract.script;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.time.Duration;

/** The limits for the runs of users' scripts. */
public final class ScriptLimits {
  public static final int MAX_NAMES = 500;

  /** For the names of metrics, settings and files. */
  public static final int MAX_NAME_LENGTH = 250;

  public static final int MAX_SETTINGS = 500;
  public static final int MAX_SETTING_LENGTH = 500;

  /** A batch must fit into one record of the log, together with its findings. */
  public static final int MAX_BATCH_BYTES = 400_000;

  public static final int MAX_PICTURE_BYTES = 250_000;

  /** The most pixels in the width and in the height. */
  public static final int MAX_PICTURE_SIDE = 2_048;

  /** For all frames of a GIF together. */
  public static final int MAX_ANIMATION_PIXELS = 16_000_000;

  public static final int MAX_TEXT_LENGTH = 20_000;
  public static final int MAX_CAPTION_LENGTH = 500;
  public static final int MAX_HISTOGRAM_BINS = 512;

  /** For the media of one name and step, which are read together. */
  public static final int MAX_MEDIA_PER_STEP = 64;

  /** For all pictures, texts and histograms of a run. */
  public static final int MAX_MEDIA = 100_000;

  public static final long MAX_MEDIA_BYTES = 500_000_000L;

  public static final int MAX_LINE_LENGTH = 4_000;
  public static final int MAX_FILES = 200;
  public static final long MAX_FILE_BYTES = 2_000_000_000L;

  /** For the folder of a queued script, unpacked. */
  public static final long MAX_FOLDER_BYTES = 200_000_000L;

  public static final long MAX_DATA_BYTES = 4_000_000_000L;

  /** The most files and folders in either of them. */
  public static final int MAX_ARCHIVE_ENTRIES = 200_000;

  public static final int MAX_GPUS = 64;

  /** For how long the computer of a queued script may be silent, because a loss ends the run. */
  public static final Duration WORKER_PATIENCE = Duration.ofMinutes(30);

  /** The same for one of several workers of a script, because the others wait for it. */
  public static final Duration RANK_PATIENCE = Duration.ofMinutes(1);

  /** The run's other places are for the first worker, which usually has the checkpoints. */
  public static final int MAX_FILES_OF_FURTHER_RANKS = 64;

  /** A sender without a batch sends an empty report this often. */
  public static final Duration HEARTBEAT = Duration.ofSeconds(10);

  public static final Duration NO_CONTACT = Duration.ofMinutes(1);

  /** A laptop that was closed for the night can still return. */
  public static final Duration FAILURE_WITHOUT_CONTACT = Duration.ofHours(24);

  private ScriptLimits() {}

  public static boolean isName(String name) {
    return !name.isBlank()
        && name.length() <= MAX_NAME_LENGTH
        && name.codePoints().allMatch(Words::isPrintable);
  }

  /** Says that something is left out because it fails {@link #isName}. */
  public static String nameNotice(String what, String name) {
    return "The %s \"%s\" is left out: a name must have 1 to %d printable characters."
        .formatted(what, Words.printable(name), MAX_NAME_LENGTH);
  }

  /** Cuts a text to at most so many characters, the last of which is then "…". */
  public static String shortened(String text, int most) {
    return text.length() <= most
        ? text
        : text.substring(0, text.offsetByCodePoints(most, -1)) + "…";
  }

  static void require(boolean holds, String field, String message) {
    if (!holds) {
      throw TrainyardException.ofField(ErrorCode.INVALID_REQUEST, field, message);
    }
  }
}
