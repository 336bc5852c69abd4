// A library for LD_PRELOAD that takes the clocks' offsets and the host name from the file $FAKE_MACHINE.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

struct machine {
  int32_t monotonic_s, wall_s, uptime_s;
  char host[32];
};

static struct machine read_machine(void) {
  static int file = -1;
  struct machine machine = {0};
  if (file < 0) file = syscall(SYS_openat, AT_FDCWD, getenv("FAKE_MACHINE"), O_RDONLY | O_CLOEXEC);
  syscall(SYS_pread64, file, &machine, sizeof machine - 1, 0L);
  return machine;
}

int clock_gettime(clockid_t clock, struct timespec *now) {
  if (syscall(SYS_clock_gettime, clock, now) != 0) return -1;
  switch (clock) {
    case CLOCK_MONOTONIC:
    case CLOCK_MONOTONIC_COARSE: now->tv_sec += read_machine().monotonic_s; break;
    case CLOCK_REALTIME: now->tv_sec += read_machine().wall_s; break;
    case CLOCK_BOOTTIME: now->tv_sec += read_machine().uptime_s; break;
  }
  return 0;
}

int gettimeofday(struct timeval *now, void *zone) {
  int status = syscall(SYS_gettimeofday, now, zone);
  now->tv_sec += read_machine().wall_s;
  return status;
}

// Node.js passes a deadline on the shifted monotonic clock, and the kernel compares it with the real one.
int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *lock, const struct timespec *deadline) {
  int (*next)(pthread_cond_t *, pthread_mutex_t *, const struct timespec *) = dlsym(RTLD_NEXT, __func__);
  return next(condition, lock, &(struct timespec){deadline->tv_sec - read_machine().monotonic_s, deadline->tv_nsec});
}

// Without these files, Node.js reads the uptime from CLOCK_BOOTTIME, and the lab names the machine as on macOS.
int open64(const char *file, int flags, ...) {
  va_list arguments;
  va_start(arguments, flags);
  mode_t mode = flags & O_CREAT ? va_arg(arguments, mode_t) : 0;
  va_end(arguments);
  int is_hidden = !strcmp(file, "/proc/uptime") || !strcmp(file, "/proc/sys/kernel/random/boot_id");
  return syscall(SYS_openat, AT_FDCWD, is_hidden ? "" : file, flags, mode);
}

int gethostname(char *buffer, size_t size) {
  struct machine machine = read_machine();
  strncpy(buffer, machine.host, size);
  return 0;
}
