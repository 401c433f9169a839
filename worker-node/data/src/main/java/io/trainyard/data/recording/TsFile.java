package io.trainyard.data.recording;

import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.contract.dataset.SeriesSource.Form;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.file.TableText;
import io.trainyard.data.table.format.TableLimits;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The .ts format: after a header of lines with @, each line is a recording. Colons separate its
 * channels and its label, commas the values, which may be pairs such as (time,value).
 */
public final class TsFile implements TrackFile {
  private static final Pattern START =
      Pattern.compile(
          "(?im)^\\s*@(problemName|univariate|timeStamps|classLabel|targetLabel|equalLength)\\s");
  private static final Pattern LABELLED = Pattern.compile("(?im)^@(class|target)Label\\s+true");
  private static final Pattern NUMBERS = Pattern.compile("(?im)^@targetLabel\\s+true");
  private static final CellParser PARSER = CellParser.of(NumericColumnFormat.DECIMAL_POINT);
  private static final int END = -1;

  private final TableText text;
  private final RecordingContext context;
  private final boolean labelled;
  private final StringBuilder line = new StringBuilder();

  TsFile(TableText text, RecordingContext context) throws IOException {
    this.text = text;
    this.context = context;
    this.labelled = LABELLED.matcher(text.head()).find();
  }

  public static boolean startsLike(String head) {
    return START.matcher(head).find();
  }

  @Override
  public void read(TrackSink sink) throws IOException {
    String kind =
        NUMBERS.matcher(text.head()).find() ? RecordingLabels.NUMBER : RecordingLabels.CLASS;
    SeriesSource source = SeriesSource.of(Form.TS, kind);
    try (Reader in = new BufferedReader(text.reader())) {
      long recordings = 0;
      for (long number = 1; readLine(in, number); number++) {
        String written = line.toString().strip();
        if (!written.isEmpty() && "#%@".indexOf(written.charAt(0)) < 0) {
          String name = Long.toString(++recordings);
          add(
              written,
              new Track.Place(source, name, text.name(), number, "", context.place().split()),
              sink);
        }
      }
    }
  }

  private boolean readLine(Reader in, long number) throws IOException {
    line.setLength(0);
    int c = in.read();
    for (; c != END && c != '\n'; c = in.read()) {
      if (line.append((char) c).length() > TableLimits.MAX_ROW_LENGTH) {
        throw DatasetErrors.invalidFile(
            String.format(
                Locale.ROOT,
                "%s line %d has more than the limit of %,d characters.",
                text.name(),
                number,
                TableLimits.MAX_ROW_LENGTH));
      }
    }
    return c != END || !line.isEmpty();
  }

  private void add(String written, Track.Place place, TrackSink sink) throws IOException {
    String plain = withoutTimes(written);
    int end = labelled ? plain.lastIndexOf(':') : plain.length();
    String label = labelled && end >= 0 ? Track.label(plain.substring(end + 1).strip()) : "";
    String[] channels =
        plain
            .substring(0, end < 0 ? plain.length() : end)
            .split(":", SeriesPreparation.MAX_CHANNELS + 1);
    float[][] values = Arrays.stream(channels).map(TsFile::values).toArray(float[][]::new);
    List<String> names =
        values.length == 1
            ? List.of(WideRows.ONLY_CHANNEL)
            : IntStream.rangeClosed(1, values.length).mapToObj(i -> "channel " + i).toList();
    sink.add(new Track(place, context.place().className().orElse(label), names, values, null));
  }

  /** Removes the times from (time,value) pairs, because times can contain colons, too. */
  private static String withoutTimes(String written) {
    StringBuilder plain = new StringBuilder();
    int pair = -1;
    for (int i = 0; i < written.length(); i++) {
      char c = written.charAt(i);
      if (c == '(' || c == ')') {
        pair = c == '(' ? plain.length() : -1;
      } else if (c == ',' && pair >= 0) {
        plain.setLength(pair);
      } else {
        plain.append(c);
      }
    }
    return plain.toString();
  }

  private static float[] values(String channel) {
    float[] values = new float[(int) channel.chars().filter(c -> c == ',').count() + 1];
    for (int step = 0, from = 0; step < values.length; step++) {
      int to = step + 1 == values.length ? channel.length() : channel.indexOf(',', from);
      values[step] = Track.value(PARSER.parse(channel.substring(from, to).strip()));
      from = to + 1;
    }
    return Track.trimmed(values, values.length);
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
