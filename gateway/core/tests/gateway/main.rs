//! Tests of the gateway through its public interface. The harness plays the router.

mod bad_input;
mod chaos;
mod digests;
mod drain;
mod grace;
mod harness;
mod healing;
mod heartbeats;
mod hints;
mod hub;
mod json;
mod life;
mod logout;
mod memory;
mod observe;
mod pages;
mod placement;
mod property;
mod proxies;
mod requests;
mod service;
mod show;
mod slow;
mod table;
mod tokens;
mod upgrade;
