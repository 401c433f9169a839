package io.trainyard.data.table.format;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.TimeUnit;
import org.apache.parquet.format.Type;
import org.apache.parquet.io.api.Binary;

/**
 * Writes the values of a Parquet column as a CSV file would have them. Old files state the meaning
 * of a column as a converted type, new ones as a logical type.
 */
final class ParquetValues {
  private static final long JULIAN_DAY_OF_1970 = 2_440_588;
  private static final int MAX_BYTES_OF_CHARACTER = 3;
  private static final LogicalType PLAIN = new LogicalType();
  private static final DateTimeFormatter TIME = DateTimeFormatter.ISO_LOCAL_TIME;
  private static final DateTimeFormatter MOMENT =
      new DateTimeFormatterBuilder()
          .appendPattern("uuuu-MM-dd ")
          .append(TIME)
          .toFormatter(Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private ParquetValues() {}

  /** The current value, which must be present. */
  static String text(String file, ParquetColumn column, ColumnReader values) {
    SchemaElement type = column.element();
    return switch (type.getType()) {
      case BOOLEAN -> Boolean.toString(values.getBoolean());
      case FLOAT -> Float.toString(values.getFloat());
      case DOUBLE -> Double.toString(values.getDouble());
      case INT32 -> {
        int value = values.getInteger();
        yield whole(type, isUnsigned(type) ? Integer.toUnsignedLong(value) : value);
      }
      case INT64 -> whole(type, values.getLong());
      case INT96 -> julian(values.getBinary().toByteBuffer());
      case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY -> {
        TableLimits.checkCell(file, values.getBinary().length() / MAX_BYTES_OF_CHARACTER);
        yield bytes(type, copy(values.getBinary()));
      }
    };
  }

  /** Whether a column has bytes without a stated meaning. Old programs write texts like that. */
  static boolean mayBeBinary(SchemaElement type) {
    boolean stated =
        (type.isSetConverted_type() && converted(type) != ConvertedType.BSON)
            || logical(type).isSetSTRING()
            || logical(type).isSetUUID()
            || logical(type).isSetFLOAT16();
    return !stated
        && (type.getType() == Type.BYTE_ARRAY || type.getType() == Type.FIXED_LEN_BYTE_ARRAY);
  }

  static boolean isText(Binary value) {
    return value.length() / MAX_BYTES_OF_CHARACTER <= TableLimits.MAX_CELL_LENGTH
        && utf8(copy(value)).filter(text -> text.indexOf('\0') < 0).isPresent();
  }

  /** The library's own method keeps its copy, which would move a whole dictionary to the heap. */
  private static byte[] copy(Binary value) {
    byte[] bytes = new byte[value.length()];
    value.toByteBuffer().get(bytes);
    return bytes;
  }

  private static Optional<String> utf8(byte[] value) {
    try {
      return Optional.of(
          StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(value)).toString());
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }

  private static String whole(SchemaElement type, long value) {
    LogicalType logical = logical(type);
    if (logical.isSetTIMESTAMP()) {
      return MOMENT.format(Instant.EPOCH.plus(value, unit(logical.getTIMESTAMP().getUnit())));
    }
    if (logical.isSetTIME()) {
      return TIME.format(LocalTime.MIDNIGHT.plus(value, unit(logical.getTIME().getUnit())));
    }
    return switch (converted(type)) {
      case DECIMAL -> decimal(type, BigInteger.valueOf(value));
      case DATE -> LocalDate.ofEpochDay(value).toString();
      case TIMESTAMP_MILLIS -> MOMENT.format(Instant.ofEpochMilli(value));
      case TIMESTAMP_MICROS -> MOMENT.format(Instant.EPOCH.plus(value, ChronoUnit.MICROS));
      case TIME_MILLIS -> TIME.format(LocalTime.MIDNIGHT.plus(value, ChronoUnit.MILLIS));
      case TIME_MICROS -> TIME.format(LocalTime.MIDNIGHT.plus(value, ChronoUnit.MICROS));
      default -> isUnsigned(type) ? Long.toUnsignedString(value) : Long.toString(value);
    };
  }

  private static String bytes(SchemaElement type, byte[] value) {
    if (converted(type) == ConvertedType.DECIMAL) {
      return decimal(type, new BigInteger(value));
    }
    if (logical(type).isSetUUID()) {
      return HexFormat.of().formatHex(value);
    }
    if (logical(type).isSetFLOAT16()) {
      return Float.toString(half(ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN).getShort()));
    }
    if (converted(type) == ConvertedType.INTERVAL) {
      return interval(ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN));
    }
    return utf8(value).orElseThrow(() -> new IllegalArgumentException("a text is not in UTF-8"));
  }

  /** The durations of DuckDB, in seconds: months of 30 days, days, and milliseconds. */
  private static String interval(ByteBuffer value) {
    Duration days = Duration.ofDays(30L * value.getInt() + value.getInt());
    long millis = days.toMillis() + Integer.toUnsignedLong(value.getInt());
    return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString();
  }

  private static String decimal(SchemaElement type, BigInteger digits) {
    if (digits.bitLength() > Double.MAX_EXPONENT) {
      throw new IllegalArgumentException("a decimal is larger than any double");
    }
    return new BigDecimal(digits, type.getScale()).toString();
  }

  /** The timestamps of Spark and Impala: nanoseconds within the day, then the Julian day. */
  private static String julian(ByteBuffer value) {
    long nanos = value.order(ByteOrder.LITTLE_ENDIAN).getLong();
    return MOMENT.format(
        Instant.EPOCH.plus(value.getInt() - JULIAN_DAY_OF_1970, ChronoUnit.DAYS).plusNanos(nanos));
  }

  /** IEEE 754 with 16 bits: a sign, 5 bits of exponent and 10 of fraction. */
  private static float half(short bits) {
    int exponent = (bits >> 10) & 0x1F;
    int fraction = bits & 0x3FF;
    float size =
        exponent == 0
            ? Math.scalb((float) fraction, -24)
            : Math.scalb((float) (0x400 + fraction), exponent - 25);
    return exponent == 0x1F ? Float.NaN : Math.copySign(size, bits);
  }

  private static boolean isUnsigned(SchemaElement type) {
    return converted(type) == ConvertedType.UINT_32 || converted(type) == ConvertedType.UINT_64;
  }

  private static ChronoUnit unit(TimeUnit unit) {
    return unit.isSetMILLIS()
        ? ChronoUnit.MILLIS
        : unit.isSetMICROS() ? ChronoUnit.MICROS : ChronoUnit.NANOS;
  }

  private static LogicalType logical(SchemaElement type) {
    return Objects.requireNonNullElse(type.getLogicalType(), PLAIN);
  }

  private static ConvertedType converted(SchemaElement type) {
    return Objects.requireNonNullElse(type.getConverted_type(), ConvertedType.UTF8);
  }
}
