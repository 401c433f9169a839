package io.trainyard.system.script;

/** Picks the escape codes of ECMA-48 out of a stream of bytes. For one thread. */
final class EscapeCodes {
  private static final int ESCAPE = 0x1b;
  private static final int BELL = 7;
  private static final int MAX_NUMBER = 9_999;

  /** Gets the last letter of a control sequence, and its number, which is 0 if it has none. */
  interface Listener {
    void obey(char command, int number);
  }

  private enum State {
    TEXT,
    BEGUN,
    SEQUENCE,
    /** A title or a link, for example. */
    STRING
  }

  private final Listener listener;
  private State state = State.TEXT;
  private int number;

  EscapeCodes(Listener listener) {
    this.listener = listener;
  }

  /** Returns whether the byte belongs to a code. A line break ends a broken one. */
  boolean take(byte next) {
    if (next == ESCAPE) {
      state = State.BEGUN;
      number = 0;
    } else if (state == State.TEXT || next == '\n' || (next < 0 && state != State.STRING)) {
      state = State.TEXT;
      return false;
    } else {
      state = after(next);
    }
    return true;
  }

  private State after(byte next) {
    if (state == State.STRING) {
      return next == BELL ? State.TEXT : state;
    } else if (state == State.BEGUN) {
      return switch (next) {
        case '[' -> State.SEQUENCE;
        case ']', 'P', '_', '^' -> State.STRING;
        default -> next >= ' ' && next < '0' ? state : State.TEXT;
      };
    } else if (next >= '@') {
      listener.obey((char) next, number);
      return State.TEXT;
    } else if (next >= '0' && next <= '9') {
      number = Math.min(MAX_NUMBER, 10 * number + next - '0');
    }
    return state;
  }
}
