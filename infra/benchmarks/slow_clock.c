// A library for LD_PRELOAD that slows the clocks and timeouts of a program. slow_clock.py changes
// the factor while the program runs, in the file that SLOW_CLOCK names. Processor time is unchanged.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <unistd.h>

#define SECOND 1000000000LL
#define MILLISECOND 1000000LL
#define REAL(name) \
  static typeof(name) *real; \
  if (!real) real = dlsym(RTLD_NEXT, #name)

// At the monotonic time `start`, the slow clocks are `lag` nanoseconds behind the real ones.
struct segment { int64_t start, lag; double factor; };
static const struct table { int64_t last; struct segment segments[]; } *table;
static typeof(clock_gettime) *real_clock;

__attribute__((constructor)) static void map_table(void) {
  int file = open(getenv("SLOW_CLOCK") ?: "", O_RDONLY);
  void *mapped = mmap(NULL, 4096, PROT_READ, MAP_SHARED, file, 0);
  if (mapped == MAP_FAILED) perror("SLOW_CLOCK"), _exit(1);
  close(file);
  real_clock = dlsym(RTLD_NEXT, "clock_gettime");
  table = mapped;
}

// The limit of a century keeps "forever" from overflowing.
static int64_t limited(double time) { return time < 4e18 ? time : 4e18; }
static int64_t nanos(const struct timespec *time) {
  return time->tv_sec < 4e9 ? time->tv_sec * SECOND + time->tv_nsec : 4e18;
}
static struct timespec spec(int64_t time) { return (struct timespec){time / SECOND, time % SECOND}; }

static int64_t real_now(clockid_t clock) {
  struct timespec time;
  real_clock(clock, &time);
  return nanos(&time);
}

static const struct segment *segment_at(int64_t time) {
  int64_t index = __atomic_load_n(&table->last, __ATOMIC_ACQUIRE);
  while (index > 0 && table->segments[index].start > time) index--;
  return &table->segments[index];
}

static int64_t now(clockid_t clock) {
  int64_t time = real_now(CLOCK_MONOTONIC);
  const struct segment *s = segment_at(time);
  int64_t lag = s->lag + (int64_t)((time - s->start) * (1 - 1 / s->factor));
  return (clock == CLOCK_MONOTONIC ? time : real_now(clock)) - lag;
}

static int64_t stretched(int64_t wait) {
  return wait <= 0 ? 0 : limited(wait * segment_at(real_now(CLOCK_MONOTONIC))->factor);
}

static struct timespec real_deadline(clockid_t clock, const struct timespec *deadline) {
  return spec(stretched(nanos(deadline) - now(clock)) + real_now(clock));
}

int clock_gettime(clockid_t clock, struct timespec *time) {
  // An allocator may ask for the time before the constructor has run.
  if (!table || clock < 0 || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID)
    return syscall(SYS_clock_gettime, clock, time);
  *time = spec(now(clock));
  return 0;
}

int gettimeofday(struct timeval *time, void *zone) {
  struct timespec exact;
  clock_gettime(CLOCK_REALTIME, &exact);
  *time = (struct timeval){exact.tv_sec, exact.tv_nsec / 1000};
  return zone ? syscall(SYS_gettimeofday, NULL, zone) : 0;
}

time_t time(time_t *copy) {
  struct timespec exact;
  clock_gettime(CLOCK_REALTIME, &exact);
  return copy ? (*copy = exact.tv_sec) : exact.tv_sec;
}

// A wait that began with a smaller factor ends too early, so each of these checks the slow clock.

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex,
                           const struct timespec *deadline) {
  // A condition does not tell its clock, but no computer has been up for 30 years.
  clockid_t clock = deadline->tv_sec > 1e9 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
  struct timespec end = real_deadline(clock, deadline);
  int result = pthread_cond_clockwait(condition, mutex, clock, &end);
  // Waiting again could miss a signal, and callers expect spurious wake-ups.
  return result == ETIMEDOUT && now(clock) < nanos(deadline) ? 0 : result;
}

int sem_timedwait(sem_t *semaphore, const struct timespec *deadline) {
  for (;;) {
    struct timespec end = real_deadline(CLOCK_REALTIME, deadline);
    int result = sem_clockwait(semaphore, CLOCK_REALTIME, &end);
    if (!result || errno != ETIMEDOUT || now(CLOCK_REALTIME) >= nanos(deadline)) return result;
  }
}

int nanosleep(const struct timespec *wait, struct timespec *rest) {
  REAL(nanosleep);
  int64_t end = now(CLOCK_MONOTONIC) + nanos(wait), left = nanos(wait);
  int result;
  do {
    struct timespec longer = spec(stretched(left));
    result = real(&longer, NULL);
    left = end - now(CLOCK_MONOTONIC);
  } while (!result && left > 0);
  if (result && rest) *rest = spec(left > 0 ? left : 0);
  return result;
}

#define WAIT_FOR_EVENTS(millis, ...) \
  if (millis <= 0) return real(__VA_ARGS__, millis); \
  for (int64_t left = millis * MILLISECOND, end = now(CLOCK_MONOTONIC) + left;;) { \
    int64_t longer = stretched(left) / MILLISECOND + 1; \
    int events = real(__VA_ARGS__, longer < INT_MAX ? longer : INT_MAX); \
    if (events || (left = end - now(CLOCK_MONOTONIC)) <= 0) return events; \
  }

int poll(struct pollfd *files, nfds_t count, int millis) {
  REAL(poll);
  WAIT_FOR_EVENTS(millis, files, count)
}

int epoll_wait(int file, struct epoll_event *found, int count, int millis) {
  REAL(epoll_wait);
  WAIT_FOR_EVENTS(millis, file, found, count)
}

// Netty's timers are relative, and it reads the clock when one ends.
int timerfd_settime(int file, int flags, const struct itimerspec *timer, struct itimerspec *old) {
  REAL(timerfd_settime);
  struct itimerspec longer = {spec(stretched(nanos(&timer->it_interval))),
                              spec(stretched(nanos(&timer->it_value)))};
  return real(file, flags, flags & TFD_TIMER_ABSTIME ? timer : &longer, old);
}
