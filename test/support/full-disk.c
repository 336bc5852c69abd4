/*
 * Imitates a full disk without mounting one, for LD_PRELOAD. While the file $FULL_DISK.full exists, no file below the
 * folder $FULL_DISK can grow, and the folder's file system reports no free space.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#define ORIGINAL(name) ((__typeof__(&name))dlsym(RTLD_NEXT, #name))

static int is_full(const char *file) {
  const char *folder = getenv("FULL_DISK");
  char flag[PATH_MAX];
  if (folder == NULL || strncmp(file, folder, strlen(folder)) != 0) return 0;
  snprintf(flag, sizeof flag, "%s.full", folder);
  return access(flag, F_OK) == 0;
}

/* `end` is the offset after the write, or -1 for an append. */
static int rejects(int fd, off64_t end) {
  struct stat stats;
  char link[32], file[PATH_MAX] = {0};
  if (fstat(fd, &stats) != 0 || !S_ISREG(stats.st_mode) || (end >= 0 && end <= stats.st_size)) return 0;
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  if (readlink(link, file, sizeof file - 1) < 0 || !is_full(file)) return 0;
  errno = ENOSPC;
  return 1;
}

static __typeof__(&write) original_write;

/* Signal handlers call write, and dlsym is not safe there. */
__attribute__((constructor)) static void find_write(void) { original_write = ORIGINAL(write); }

ssize_t write(int fd, const void *data, size_t size) {
  return rejects(fd, -1) ? -1 : original_write(fd, data, size);
}

ssize_t pwrite64(int fd, const void *data, size_t size, off64_t offset) {
  return rejects(fd, offset + size) ? -1 : ORIGINAL(pwrite64)(fd, data, size, offset);
}

int statfs64(const char *file, struct statfs64 *stats) {
  int result = ORIGINAL(statfs64)(file, stats);
  if (result == 0 && is_full(file)) stats->f_bavail = stats->f_bfree = 0;
  return result;
}
