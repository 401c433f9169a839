// A medium that all computers share, as Wi-Fi is: medium STATE NAMESPACE...
// Each frame from the tap device "wire" of a namespace passes one queue, and keeps its order.
// medium.py sets the link and reads the counters in the file STATE. It ends with its input.
#define _GNU_SOURCE
#include <err.h>
#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <poll.h>
#include <sched.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

#define FRAMES 16384
#define FRAME_BYTES 1518
#define BURST 64

// Times are real nanoseconds.
static volatile struct {
  double time_per_byte, min_delay, max_delay, queue_time;
  struct { int64_t lost, sent, received; } ports[];
} *state;
static struct frame { double due; int from, size; uint8_t bytes[FRAME_BYTES]; } queue[FRAMES];
static uint64_t first, next;
static struct pollfd files[256];
static int ports;

static double now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1e9 + time.tv_nsec;
}

static int open_tap(const char *namespace) {
  if (setns(open(namespace, O_RDONLY), CLONE_NEWNET)) err(1, "%s", namespace);
  struct ifreq request = {.ifr_name = "wire", .ifr_flags = IFF_TAP | IFF_NO_PI};
  int tap = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
  if (ioctl(tap, TUNSETIFF, &request)) err(1, "the tap of %s", namespace);
  return tap;
}

// If each frame drew its own delay, a busy medium would always have the longest.
static double delay(double time) {
  static double drawn, until;
  if (time > until) {
    drawn = drand48();
    until = time + 4 * state->max_delay;
  }
  return state->min_delay + drawn * (state->max_delay - state->min_delay);
}

static void take_frames(int port) {
  static double busy_until;
  for (int count = 0; count < BURST; count++) {
    struct frame *frame = &queue[next % FRAMES];
    frame->size = read(files[port].fd, frame->bytes, FRAME_BYTES);
    if (frame->size <= 0) return;
    double time = now(), start = busy_until > time ? busy_until : time;
    if (state->ports[port].lost || start - time > state->queue_time || next - first == FRAMES - 1)
      continue;
    busy_until = start + frame->size * state->time_per_byte;
    frame->due = busy_until + delay(time);
    frame->from = port;
    state->ports[port].sent += frame->size;
    next++;
  }
}

// The last byte of a computer's hardware address is its number, which counts from 1.
static void deliver(const struct frame *frame) {
  for (int port = 0; port < ports; port++) {
    int addressed = frame->bytes[0] & 1 ? port != frame->from : frame->bytes[5] == port + 1;
    if (addressed && !state->ports[port].lost &&
        write(files[port].fd, frame->bytes, frame->size) > 0)
      state->ports[port].received += frame->size;
  }
}

int main(int count, char **arguments) {
  state = mmap(NULL, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, open(arguments[1], O_RDWR), 0);
  if (state == MAP_FAILED) err(1, "%s", arguments[1]);
  for (; ports < count - 2; ports++)
    files[ports] = (struct pollfd){.fd = open_tap(arguments[ports + 2]), .events = POLLIN};
  files[ports] = (struct pollfd){.fd = STDIN_FILENO, .events = POLLIN};
  while (!files[ports].revents) {
    while (first < next && queue[first % FRAMES].due <= now()) deliver(&queue[first++ % FRAMES]);
    int64_t wait = first < next ? queue[first % FRAMES].due - now() : 1e9;
    struct timespec timeout = {0, wait < 0 ? 0 : wait < 1e9 ? wait : 999999999};
    ppoll(files, ports + 1, &timeout, NULL);
    for (int port = 0; port < ports; port++)
      if (files[port].revents) take_frames(port);
  }
}
