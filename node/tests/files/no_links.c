/* Makes every file system refuse hard links, as an SMB share of Azure Files does. */

#include <errno.h>

int link(const char *from, const char *to) {
    errno = EOPNOTSUPP;
    return -1;
}

int linkat(int from_folder, const char *from, int to_folder, const char *to, int flags) {
    return link(from, to);
}
