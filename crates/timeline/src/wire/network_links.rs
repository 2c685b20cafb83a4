//! Encoding of simulated network links and addresses as numbered fields.

use super::error::OpenError;
use super::field_codec::{FieldCodec, ListLimit};
use quorum_cluster::{Address, ClientId, Links, MAX_MEMBERS};
use quorum_raft::NodeId;

/// An upper bound on the number of network links: one from every member or client to every other.
const MAX_LINKS: usize = (MAX_MEMBERS + ClientId::COUNT as usize).pow(2);

pub(super) fn visit_links(coder: &mut FieldCodec<'_>, links: &mut Links) {
    let number = coder.peek_field_number(match links {
        Links::BetweenMembers => 1,
        Links::Of(_) => 2,
        Links::From(_) => 3,
        Links::To(_) => 4,
        Links::List(_) => 5,
    });
    if coder.is_reading() {
        *links = match number {
            1 => Links::BetweenMembers,
            2 => Links::Of(NodeId(0)),
            3 => Links::From(NodeId(0)),
            4 => Links::To(NodeId(0)),
            5 => Links::List(Vec::new()),
            _ => return coder.fail(OpenError::Unknown),
        };
    }
    match links {
        Links::BetweenMembers => {
            let mut present = 1;
            coder.visit_required_u64(number, &mut present);
            if present != 1 {
                coder.fail(OpenError::Unknown);
            }
        }
        Links::Of(member) | Links::From(member) | Links::To(member) => {
            coder.visit_required_u64(number, &mut member.0);
        }
        Links::List(list) => coder.visit_message(number, &mut |coder| {
            let placeholder = Address::Member(NodeId(0));
            let limit = ListLimit {
                max_len: MAX_LINKS,
                error: "a list of links is too long",
            };
            coder.visit_repeated_message(
                1,
                list,
                (placeholder, placeholder),
                limit,
                |coder, (from, to)| {
                    coder.visit_message(1, &mut |coder| visit_address(coder, from));
                    coder.visit_message(2, &mut |coder| visit_address(coder, to));
                },
            );
        }),
    }
}

fn visit_address(coder: &mut FieldCodec<'_>, address: &mut Address) {
    let number = coder.peek_field_number(match address {
        Address::Member(_) => 1,
        Address::Client(_) => 2,
    });
    let mut value = match address {
        Address::Member(member) => member.0,
        Address::Client(client) => client.0.into(),
    };
    coder.visit_required_u64(number, &mut value);
    *address = match number {
        1 => Address::Member(NodeId(value)),
        2 => Address::Client(parse_client_id(coder, value)),
        _ => return coder.fail(OpenError::Unknown),
    };
}

pub(super) fn visit_client_id(coder: &mut FieldCodec<'_>, client: &mut ClientId) {
    let mut value = u64::from(client.0);
    coder.visit_u64(1, &mut value);
    *client = parse_client_id(coder, value);
}

fn parse_client_id(coder: &mut FieldCodec<'_>, value: u64) -> ClientId {
    let number = u8::try_from(value);
    ClientId(number.unwrap_or_else(|_| {
        coder.fail(OpenError::Value("a client number"));
        0
    }))
}
