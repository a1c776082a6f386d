"""The files in the packages."""

import json
import re
import unittest
from pathlib import Path

import runner
from rig import PACKAGES, SCRATCH, package, run


class Contents(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        run("tar", "-xf", package("*.tar.gz"), "--strip-components=1", "-C", SCRATCH)

    def test_the_checksums_cover_all_packages(self):
        checked = run("sha256sum", "--check", "SHA256SUMS", cwd=PACKAGES).splitlines()
        self.assertEqual(len(checked), len(list(PACKAGES.iterdir())) - 1)

    def test_the_programs_are_stripped_and_need_only_glibc(self):
        for name in ("throng", "throng-loadgen"):
            program = SCRATCH / "bin" / name
            self.assertIn(name, run(program, "--version"))
            self.assertEqual(set(re.findall(r"(\S+) =>", run("ldd", program))) - {"libm.so.6"}, {"libc.so.6"})
            if "bookworm" in Path("/etc/os-release").read_text():
                self.assertNotIn("GLIBC_2.36", run("objdump", "-p", program))
            self.assertNotRegex(run("readelf", "--sections", program), r"\.symtab|\.debug_info")

    def test_commands_have_man_pages_and_completions(self):
        self.assertIn(r"\-\-cluster\-id", (SCRATCH / "share/man/man1/throng-cluster-certs.1").read_text())
        for name, command, typed, expected in [("throng", "cluster", "bal", "balance"), ("throng-loadgen", "run", "idl", "idle")]:
            script = f"""source share/bash-completion/completions/{name}
                COMP_WORDS=({name} {command} {typed}) COMP_CWORD=2
                $(complete -p {name} | grep -o ' _[^ ]*') {name} {typed} {command}; echo $COMPREPLY"""
            self.assertEqual(run("bash", "-c", script, cwd=SCRATCH), expected)

    def test_the_bill_of_materials_has_every_crate_that_the_program_names(self):
        bill = json.loads((SCRATCH / "share/doc/throng/sbom.cdx.json").read_text())
        listed = {f"{part['name']}-{part['version']}" for part in bill["components"]}
        # The messages of panics contain the paths of their sources.
        paths = re.findall(rb"/registry/src/[\w.-]+/([\w.+-]+)/", (SCRATCH / "bin/throng").read_bytes())
        named = {path.decode() for path in paths}
        self.assertGreater(len(named), 100)
        self.assertEqual(named - listed, set())
        names = {part["name"] for part in bill["components"]}
        self.assertEqual(names & {"rocksdb", "sqlite", "preact", "proptest", "esbuild"}, {"rocksdb", "sqlite", "preact"})
        self.assertIn("The LevelDB Authors", (SCRATCH / "share/doc/throng/copyright").read_text())

    def test_exported_keys_stay_the_same_and_lack_the_key_of_the_authority(self):
        def export(folder):
            run("bin/throng", "cluster", "certs", "--cluster-id", "ab" * 16, "--nodes=1", "--export", folder, cwd=SCRATCH)
            return {path.name: path.read_bytes() for path in (SCRATCH / folder).iterdir()}

        first = export("first")
        self.assertRaisesRegex(AssertionError, "has the key of an authority", export, "throng-cluster/keys")
        second = export("second")
        self.assertNotIn("peer-ca-key.pem", first)
        self.assertNotEqual(first["node-1.pem"], second["node-1.pem"])
        for name in ("token.pk8", "push.pk8", "ops.token", "peer-ca.pem"):
            self.assertEqual(first[name], second[name])

    def test_the_npm_package_installs(self):
        run("npm", "install", "--offline", "--no-audit", "--prefix", SCRATCH, package("throng-client-*.tgz"))
        script = "import { connect } from '@throng/client'; console.log(typeof connect)"
        self.assertEqual(run("node", "--input-type=module", "-e", script, cwd=SCRATCH), "function")


runner.main()
