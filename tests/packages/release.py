"""The size of a release build, and our formats as the tools of others read them."""

import json
import unittest

import runner
from container import Image
from cyclonedx.schema import SchemaVersion
from cyclonedx.validation.json import JsonStrictValidator
from rig import SCRATCH, package, run

IMAGE = package("throng-image-*.tar")


class Release(unittest.TestCase):
    def test_the_image_has_at_most_30_mb(self):
        print(f"{IMAGE.stat().st_size / 1e6:.1f} MB")
        self.assertLessEqual(IMAGE.stat().st_size, 30_000_000)

    def test_skopeo_reads_the_image_in_both_formats_and_compose_names_it(self):
        compose = json.loads(run("docker-compose", "--file=deploy/compose.yaml", "config", "--format=json"))
        for source in (f"oci-archive:{IMAGE}", f"docker-archive:{IMAGE}:{compose['services']['throng']['image']}"):
            run("skopeo", "copy", source, f"dir:{SCRATCH}/copy")

    def test_the_bills_of_materials_are_valid(self):
        of_image = (Image().root / "usr/share/doc/throng/sbom.cdx.json").read_text()
        self.assertIn("/libc6@", of_image)
        for text in (package("*.cdx.json").read_text(), of_image):
            self.assertIsNone(JsonStrictValidator(SchemaVersion.V1_5).validate_str(text))


runner.main()
