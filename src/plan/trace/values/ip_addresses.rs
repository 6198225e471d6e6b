//! Recognizes the IP addresses that an object gives up. Clients may have them written down, so a report shows them.

use json_diff::json::{Document, NodeId, NodeKind};
use std::net::IpAddr;

/// Whether a value is or contains an IP address.
pub fn has_ip_address(document: &Document, node: NodeId) -> bool {
    let is_address = |string: NodeId| {
        document.raw(string).trim_matches('"').parse().is_ok_and(|address: IpAddr| !address.is_unspecified())
    };
    document.descendants(node).any(|each| document.kind(each) == NodeKind::String && is_address(each))
}
