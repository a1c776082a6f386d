// Preloaded into a node, this holds back the thread of the search index until the destructors of C++ have run.
#include <string.h>
#include <unistd.h>

static _Atomic int is_ending;

int pthread_setname_np(unsigned long thread, const char *name) {
    while (strcmp(name, "throng-index") == 0 && !is_ending) usleep(10000);
    return 0;
}

__attribute__((destructor)) static void let_it_run(void) {
    is_ending = 1;
    sleep(3);
}
