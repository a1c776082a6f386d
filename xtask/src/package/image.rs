//! The container image: `throng`, this machine's glibc and Mozilla's root certificates, in one layer. The file is an OCI
//! image layout, and also has the `manifest.json` that `docker load` reads.

use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::{Value, json};
use throng_rig::file;
use throng_rig::process::run;

use super::materials::Materials;
use super::{Build, VERSION, architecture, copy, line_of, set_modes, sha256, size, write};

/// The user and group, as in distroless images.
const USER: u32 = 65532;
const HOME: &str = "/var/lib/throng";
const MEDIA_TYPE: &str = "application/vnd.oci.image";

pub(super) fn build(build: &Build, materials: &Materials) -> Result<()> {
    let root = build.scratch.join("root");
    let layout = build.scratch.join("layout");
    fill(&root, &build.tree, materials)?;
    let tar = build.scratch.join("layer");
    run(build.tar(&root, &tar, 0).args(["--create", "."]))?;
    // A new volume takes its owner from the image.
    for (path, owner, mode) in [(HOME, USER, "--mode=0700"), ("/tmp", 0, "--mode=1777")] {
        file::create_dir(root.join(format!(".{path}")))?;
        run(build.tar(&root, &tar, owner).args([mode, "--append", &format!(".{path}")]))?;
    }
    let config = config(&sha256(&tar)?, &build.time)?;
    // libdeflate writes the same format as gzip, 4 % smaller. Older engines cannot read zstd.
    let (gzip, level) = if build.level == 9 { ("libdeflate-gzip", "-12") } else { ("gzip", "-n1") };
    run(Command::new(gzip).arg(level).arg(&tar))?;

    let add_json = |kind: &str, value: Value| {
        let path = build.scratch.join(kind);
        file::write(&path, value.to_string())?;
        add(&layout, &path, &format!("{kind}.v1+json"))
    };
    let (layer, layer_path) = add(&layout, &tar.with_extension("gz"), "layer.v1.tar+gzip")?;
    let (config, config_path) = add_json("config", config)?;
    let kind = format!("{MEDIA_TYPE}.manifest.v1+json");
    let manifest = json!({ "schemaVersion": 2, "mediaType": kind, "config": config, "layers": [layer] });
    let (mut manifest, _) = add_json("manifest", manifest)?;
    // With `localhost`, a missing image is an error. A short name would be pulled from a public registry.
    let name = format!("localhost/throng:{VERSION}");
    manifest["annotations"] =
        json!({ "org.opencontainers.image.ref.name": VERSION, "io.containerd.image.name": name });
    let files = [
        ("oci-layout", json!({ "imageLayoutVersion": "1.0.0" })),
        ("index.json", json!({ "schemaVersion": 2, "manifests": [manifest] })),
        ("manifest.json", json!([{ "Config": config_path, "RepoTags": [name], "Layers": [layer_path] }])),
    ];
    files.iter().try_for_each(|(name, value)| file::write(layout.join(name), value.to_string()))?;
    set_modes(&layout)?;
    let package = build.out.join(format!("throng-image-{VERSION}-{}.tar", architecture()?));
    run(build.tar(&layout, &package, 0).args(["--create", "blobs"]).args(files.map(|(name, _)| name)))
}

fn fill(root: &Path, tree: &Path, materials: &Materials) -> Result<()> {
    let inside = |path: &str| root.join(path.trim_start_matches('/'));
    let take = |path: &str| copy(path, &inside(path));
    for path in ["bin/throng", "share/doc/throng/copyright"] {
        copy(tree.join(path), &root.join("usr").join(path))?;
    }
    // From 2.34 on, glibc needs no modules for /etc/hosts and DNS.
    let libraries = line_of("ldd", &[&tree.join("bin/throng").to_string_lossy()])?;
    libraries.split_whitespace().filter(|word| word.starts_with('/')).try_for_each(take)?;
    take("/etc/os-release")?;
    take("/usr/share/common-licenses/LGPL-2.1")?;
    // This machine's own bundle may contain private authorities.
    let roots = file::entries("/usr/share/ca-certificates/mozilla")?;
    let roots = roots.iter().map(file::read).collect::<Result<Vec<_>>>()?;
    write(&inside("/etc/ssl/certs/ca-certificates.crt"), roots.join("\n"))?;
    write(&inside("/etc/passwd"), format!("throng:x:{USER}:{USER}::{HOME}:/sbin/nologin\n"))?;
    write(&inside("/etc/group"), format!("throng:x:{USER}:\n"))?;
    write(&inside("/etc/nsswitch.conf"), "hosts: files dns\n")?;
    write(&inside("/etc/throng/throng.toml"), "listen = \"0.0.0.0:4400\"\n")?;

    let release = file::read("/etc/os-release")?;
    let system = release.lines().find_map(|line| line.strip_prefix("ID=")).context("no ID in os-release")?;
    let mut components = Vec::new();
    for (name, licence) in [("libc6", "LGPL-2.1-or-later"), ("ca-certificates", "MPL-2.0")] {
        let package = if name == "libc6" { format!("{name}:{}", architecture()?) } else { name.to_owned() };
        take(&format!("/usr/share/doc/{name}/copyright"))?;
        // Scanners of images look for packages here.
        let status = line_of("dpkg-query", &["--status", &package])? + "\n";
        write(&inside(&format!("/var/lib/dpkg/status.d/{name}")), status)?;
        let version = line_of("dpkg-query", &["--show", "--showformat=${Version}", &package])?;
        components.push(super::materials::component(&format!("deb/{system}"), name, &version, licence));
    }
    write(&inside("/usr/share/doc/throng/sbom.cdx.json"), materials.bill(&["throng-node"], components))?;
    set_modes(root)
}

fn config(layer_digest: &str, time: &str) -> Result<Value> {
    Ok(json!({
        "created": line_of("date", &["--utc", &format!("--date=@{time}"), "+%FT%TZ"])?,
        "architecture": architecture()?,
        "os": "linux",
        "rootfs": { "type": "layers", "diff_ids": [format!("sha256:{layer_digest}")] },
        "config": {
            "User": format!("{USER}:{USER}"),
            "Env": ["PATH=/usr/bin"],
            "Entrypoint": ["/usr/bin/throng"],
            "Cmd": ["serve", "--config", "/etc/throng/throng.toml"],
            "WorkingDir": HOME,
            "Volumes": { HOME: {} },
            "ExposedPorts": { "4400/tcp": {}, "4400/udp": {} },
            "Labels": {
                "org.opencontainers.image.title": "Throng",
                "org.opencontainers.image.version": VERSION,
            },
        },
    }))
}

/// Moves a file into the layout. Returns its descriptor and its path there.
fn add(layout: &Path, blob: &Path, kind: &str) -> Result<(Value, String)> {
    let digest = sha256(blob)?;
    let size = size(blob)?;
    fs::rename(blob, file::create_dir(layout.join("blobs/sha256"))?.join(&digest))?;
    let kind = format!("{MEDIA_TYPE}.{kind}");
    let descriptor = json!({ "mediaType": kind, "digest": format!("sha256:{digest}"), "size": size });
    Ok((descriptor, format!("blobs/sha256/{digest}")))
}
