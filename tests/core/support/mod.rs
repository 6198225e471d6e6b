//! Helpers shared by these tests and the fuzz targets.

pub mod accept;
pub mod accessors;
pub mod broken;
pub mod laws;
pub mod outcome;
pub mod parsers;
pub mod paths;
pub mod whole_report;
