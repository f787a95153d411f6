// SPDX-License-Identifier: Apache-2.0
// A library for LD_PRELOAD. Each fsync of the database or its WAL copies that file to NAME.synced.
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <unistd.h>

int fsync(int fd) {
  char link[64], path[4096] = {0};
  sprintf(link, "/proc/self/fd/%d", fd);
  if (readlink(link, path, 4000) < 0 || !strstr(path, "/current/state.db")) return 0;
  // Closing a second descriptor of the database would drop SQLite's locks.
  int in = (fcntl(fd, F_GETFL) & O_ACCMODE) == O_WRONLY ? open(link, O_RDONLY) : fd;
  int out = creat(strcat(path, ".synced"), 0600);
  off_t offset = 0;
  ssize_t sent;
  while ((sent = sendfile(out, in, &offset, 1 << 30)) > 0) {}
  if (sent < 0) abort();
  if (in != fd) close(in);
  return close(out);
}

int fdatasync(int fd) { return fsync(fd); }
