//! A private certificate authority and a server certificate, created for one run.

use std::process::Command;

use anyhow::{Context, Result, ensure};
use throng_rig::file::{self, Folder};
use throng_rig::process::describe;

const CONFIGURATION: &str = include_str!("authority.cnf");
/// The maximum that Mozilla's "modern" configuration recommends. testssl requires more than 60 remaining days.
const SERVER_DAYS: &str = "90";

/// PEM files in a separate directory, which is removed when the value is dropped.
pub(super) struct Authority {
    pub(super) folder: Folder,
}

impl Authority {
    /// Creates both certificates.
    pub(super) fn make() -> Result<Authority> {
        let authority = Authority { folder: Folder::new()? };
        file::write(authority.file("authority.cnf"), CONFIGURATION)?;
        authority.certify("authority", "/O=Throng/CN=Throng test authority", &["-days", "365"])?;
        let signer = [authority.certificate(), authority.file("authority-key.pem")];
        authority.certify(
            "server",
            "/CN=localhost",
            &["-days", SERVER_DAYS, "-CA", &signer[0], "-CAkey", &signer[1]],
        )?;
        Ok(authority)
    }

    /// Path of the certificate that clients must trust.
    pub(super) fn certificate(&self) -> String {
        self.file("authority.pem")
    }

    /// Path of a file in this directory, as an argument.
    pub(super) fn file(&self, name: &str) -> String {
        self.folder.join(name).display().to_string()
    }

    /// Creates `NAME.pem` and `NAME-key.pem`, with the extensions from the section with that name in the
    /// configuration.
    fn certify(&self, name: &str, subject: &str, more: &[&str]) -> Result<()> {
        let mut openssl = Command::new("openssl");
        openssl.args(["req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-noenc"]);
        openssl
            .args(["-config", &self.file("authority.cnf"), "-extensions", name, "-subj", subject])
            .args(more);
        openssl.args(["-out", &self.file(&format!("{name}.pem"))]);
        openssl.args(["-keyout", &self.file(&format!("{name}-key.pem"))]);
        let made = openssl.output().context("cannot start openssl")?;
        ensure!(made.status.success(), "{}: {}", describe(&openssl), String::from_utf8_lossy(&made.stderr));
        Ok(())
    }
}
