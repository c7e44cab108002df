/*
 * A preloaded library that makes a local disk as slow as a network volume. Each fsync, each fdatasync and each positioned
 * write to a file that was opened with O_DSYNC first waits for DELAY_NANOS, which is less than a second. With IS_SERIAL,
 * the syncs of a process wait one after another. The compiler's command line defines both.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <time.h>
#include <unistd.h>

/* Declares the function of the C library as "original". */
#define ORIGINAL(name)                  \
    static __typeof__(name) *original;  \
    if (!original) original = dlsym(RTLD_NEXT, #name)

static pthread_mutex_t disk = PTHREAD_MUTEX_INITIALIZER;

/* A child, such as the one that rewrites Redis's AOF, may be forked while another thread holds the mutex. */
static void reset_disk(void) { pthread_mutex_init(&disk, NULL); }

__attribute__((constructor)) static void load(void) { pthread_atfork(NULL, NULL, reset_disk); }

static void delay(void) {
    struct timespec left = {0, DELAY_NANOS};
    if (IS_SERIAL) pthread_mutex_lock(&disk);
    while (nanosleep(&left, &left) != 0 && errno == EINTR) {}
    if (IS_SERIAL) pthread_mutex_unlock(&disk);
}

int fsync(int file) {
    ORIGINAL(fsync);
    delay();
    return original(file);
}

int fdatasync(int file) {
    ORIGINAL(fdatasync);
    delay();
    return original(file);
}

ssize_t pwrite64(int file, const void *bytes, size_t count, off64_t offset) {
    ORIGINAL(pwrite64);
    int flags = fcntl(file, F_GETFL);
    if (flags >= 0 && (flags & O_DSYNC)) delay();
    return original(file, bytes, count, offset);
}

ssize_t pwrite(int file, const void *bytes, size_t count, off_t offset) { return pwrite64(file, bytes, count, offset); }
