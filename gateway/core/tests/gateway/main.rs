//! Tests of the gateway through its public interface. The harness plays the router.

mod bad_input;
mod chaos;
mod drain;
mod grace;
mod harness;
mod healing;
mod hints;
mod hub;
mod life;
mod logout;
mod memory;
mod observe;
mod property;
mod proxies;
mod requests;
mod service;
mod show;
mod slow;
mod table;
mod upgrade;
