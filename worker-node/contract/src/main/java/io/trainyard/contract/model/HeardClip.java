package io.trainyard.contract.model;

import java.util.List;

/**
 * A sound file as a model hears it, for programs that cannot decode the file themselves.
 *
 * @param wav the clip that is answered, as a WAV file in base64: 16 bits, mono, 16 kHz
 * @param longer whether the file has several windows; the clip is then the loudest one
 * @param notes what a person should know about the file, one sentence each
 */
public record HeardClip(String wav, boolean longer, List<String> notes) {
  public HeardClip {
    notes = List.copyOf(notes);
  }
}
