//! The behavior of particular resource types, such as their access, disks and revisions.

pub mod access;
pub mod bookkeeping;
pub mod disks;
pub mod marks;
pub mod profile;
pub mod revisions;
pub mod spelled_disks;
pub mod warnings;
