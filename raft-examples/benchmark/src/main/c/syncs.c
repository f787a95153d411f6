// SPDX-License-Identifier: Apache-2.0
//
// Counts and delays the syncs of the servers of FleetBenchmark. Each sync appends one byte to the
// file SYNC_LOG, and takes SYNC_MILLIS longer. Both variables are optional.
//
//   gcc -shared -fPIC -o syncs.so raft-examples/benchmark/src/main/c/syncs.c
//   LD_PRELOAD=$PWD/syncs.so SYNC_LOG=$(mktemp) SYNC_MILLIS=200 java ...
#include <fcntl.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static int log_file = -1;
static int millis;

__attribute__((constructor)) static void read_settings(void) {
  if (getenv("SYNC_LOG")) log_file = open(getenv("SYNC_LOG"), O_WRONLY | O_APPEND | O_CLOEXEC);
  if (getenv("SYNC_MILLIS")) millis = atoi(getenv("SYNC_MILLIS"));
}

static int sync_by(long call, int file) {
  if (log_file >= 0 && write(log_file, ".", 1) != 1) abort();
  if (millis > 0) usleep(millis * 1000);
  return syscall(call, file);
}

int fsync(int file) { return sync_by(SYS_fsync, file); }

int fdatasync(int file) { return sync_by(SYS_fdatasync, file); }
