"""Runs the image under bubblewrap: read-only, as its own user, and without io_uring, which container engines forbid."""

import json
import os
import signal
import struct
import tempfile
from pathlib import Path

from rig import SCRATCH, package, run, start, wait

# A seccomp program: load the number of the call; from 425 to 427 (io_uring), return EPERM; allow all others.
FILTER = [(0x20, 0, 0, 0), (0x35, 0, 2, 425), (0x25, 1, 0, 427), (0x06, 0, 0, 0x50001), (0x06, 0, 0, 0x7FFF0000)]


class Image:
    """The image as umoci unpacks it, which also verifies its digests."""

    def __init__(self):
        layout, bundle = SCRATCH / "layout", SCRATCH / "bundle"
        layout.mkdir()
        run("tar", "-xf", package("throng-image-*.tar"), "-C", layout)
        run("umoci", "unpack", "--image", f"{layout}:{run('umoci', 'list', '--layout', layout)}", bundle)
        bundle.chmod(0o755)
        self.root, self.process = bundle / "rootfs", json.loads((bundle / "config.json").read_text())["process"]
        self.user = self.process["user"]["uid"]


class Container:
    """`mounts` has a source, a target and whether it is writable. `network` is the name of a network namespace."""

    def __init__(self, image, name, mounts, args=None, env=None, network=None):
        self.image, self.name = image, name
        self.words = ["nsenter", f"--net=/run/netns/{network}"] if network else []
        self.words += ["setpriv", f"--reuid={image.user}", f"--regid={image.user}", "--clear-groups"]
        self.words += ["bwrap", "--unshare-pid", "--as-pid-1", "--clearenv", "--chdir", image.process["cwd"]]
        self.words += ["--ro-bind", image.root, "/"]
        for kind in ("proc", "dev"):
            (image.root / kind).mkdir(exist_ok=True)
            self.words += [f"--{kind}", f"/{kind}"]
        for source, target, is_writable in mounts:
            point = image.root / target.lstrip("/")
            if Path(source).is_dir():
                point.mkdir(parents=True, exist_ok=True)
            else:
                point.touch()
            self.words += ["--bind" if is_writable else "--ro-bind", source, target]
        for pair in (dict(entry.split("=", 1) for entry in image.process["env"]) | (env or {})).items():
            self.words += ["--setenv", *pair]
        entry, *default = image.process["args"]
        with tempfile.TemporaryFile() as rules:
            rules.write(b"".join(struct.pack("HBBI", *rule) for rule in FILTER))
            rules.seek(0)
            words = [*self.words, "--seccomp", rules.fileno(), entry, *(args or default)]
            self.process = start(name, *words, pass_fds=[rules.fileno()])

    @property
    def pid(self):
        return int(wait(f"{self.name} runs", lambda: run("pgrep", "--parent", self.process.pid, "throng")))

    def run(self, *words, **options):
        """Runs another command with the same mounts and network."""
        return run(*self.words, *words, **options)

    def log(self):
        return (SCRATCH / f"{self.name}.log").read_text()

    def stop(self, how=signal.SIGTERM):
        os.kill(self.pid, how)
        return self.process.wait(60)
