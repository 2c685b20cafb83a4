//! Reads and writes actions as numbered fields.

use super::coder::Coder;
use super::error::OpenError;
use super::links::{client, links};
use bytes::Bytes;
use quorum_base::codec::{Codec, decode, encode};
use quorum_cluster::{
    Action, ClientId, Fault, Input, LinkFault, MAX_MEMBERS, MemberFault, ProcessId, Signal,
};
use quorum_kv::{DeleteRangeRequest, PutRequest, RangeRequest, Request};
use quorum_raft::NodeId;
use quorum_sim::SimTime;

/// The numbers of requests: simple ones have short forms, and [`ASK`] is for everything else.
const PUT: u32 = 3;
const GET: u32 = 4;
const DELETE: u32 = 5;
const ASK: u32 = 37;

/// A signal is written as its index in this list.
const SIGNALS: [Signal; 3] = [Signal::Stop, Signal::Continue, Signal::Kill];

/// The most members in a list, and the error if there are more.
const MEMBER_LIMIT: (usize, &str) = (MAX_MEMBERS, "a list of members is too long");

/// Defines the number of each action that is no fault, and the empty action that a reader fills. Faults have theirs in
/// their own table.
macro_rules! numbered {
    ($($number:literal => $variant:ident { $($field:ident: $blank:expr),* },)*) => {
        fn number(action: &Action) -> u32 {
            match action {
                Action::Request { request, .. } => form(request),
                $(Action::$variant { .. } => $number,)*
                fault => fault.fault_row().expect("what is no fault has its number here").0,
            }
        }

        fn blank(number: u32) -> Option<Action> {
            Some(match number {
                PUT | GET | DELETE | ASK => Action::Request {
                    client: ClientId(0),
                    member: NodeId(0),
                    request: Request::default(),
                },
                $($number => Action::$variant { $($field: $blank),* },)*
                _ => return Fault::numbered(number).map(Fault::action),
            })
        }
    };
}

numbered! {
    8 => Partition { groups: Vec::new() },
    9 => Heal {},
    11 => During { action: Box::new(Action::Heal), for_us: 0 },
    12 => At { action: Box::new(Action::Heal), time: SimTime::ZERO },
    13 => ResetNetwork {},
    38 => Run { client: ClientId(0), program: Box::default(), typed: String::new() },
    39 => Feed { run: ProcessId(0), input: Input::default() },
    40 => Interrupt { run: ProcessId(0) },
    42 => SetLoad { client: ClientId(0), load: None },
    44 => Launch { machine: NodeId(0), launch: Box::default() },
    45 => Data { change: Box::default() },
    46 => Signal { client: ClientId(0), signal: Signal::Stop },
    47 => OpenShop { workers: 0, pods: 0 },
    48 => RestartWorker { client: ClientId(0) },
}

/// Reads or writes an action. Reading fails before actions are nested so deep that it does harm. How deep makes sense
/// is for the world to check.
pub(super) fn action(coder: &mut Coder<'_>, action: &mut Action) {
    let number = coder.choice(number(action));
    if coder.reads() {
        match blank(number) {
            Some(blank) => *action = blank,
            None => return coder.fail(OpenError::Unknown),
        }
    }
    if let Some(mut shown) = action.fault() {
        fault(coder, number, &mut shown);
        *action = shown.action();
        return;
    }
    match action {
        Action::Interrupt { run } => coder.always(number, &mut run.0),
        parts => coder.message(number, &mut |coder| fields(coder, number, parts)),
    }
}

/// Reads or writes a fault: only what it is done to, or a message with that and with its parameters.
fn fault(coder: &mut Coder<'_>, number: u32, fault: &mut Fault) {
    match fault {
        Fault::Message(flight, _) => coder.always(number, &mut flight.0),
        Fault::Links(which, what) => coder.message(number, &mut |coder| match what {
            LinkFault::Delay(latency_us, jitter_us) => {
                coder.message(1, &mut |coder| links(coder, which));
                coder.number(2, latency_us);
                coder.number(3, jitter_us);
            }
            LinkFault::Lose(ppm) | LinkFault::Duplicate(ppm) => {
                coder.message(1, &mut |coder| links(coder, which));
                coder.share(2, ppm);
            }
            _ => links(coder, which),
        }),
        Fault::Member(member, what) => match what {
            MemberFault::Damage(parameter) | MemberFault::Slow(parameter) => {
                with_member(coder, number, member, &mut |coder| {
                    coder.number(2, parameter)
                });
            }
            MemberFault::ClockJump(by_us) => {
                with_member(coder, number, member, &mut |coder| coder.signed(2, by_us));
            }
            MemberFault::ClockRate(rate) => with_member(coder, number, member, &mut |coder| {
                let mut ppm = i64::from(rate.0);
                coder.signed(2, &mut ppm);
                match i32::try_from(ppm) {
                    Ok(ppm) => rate.0 = ppm,
                    Err(_) => coder.fail(OpenError::Unknown),
                }
            }),
            MemberFault::Disk(disk) => with_member(coder, number, member, &mut |coder| {
                coder.number(2, &mut disk.write_us);
                coder.number(3, &mut disk.sync_us);
                coder.number(4, &mut disk.jitter_us);
            }),
            _ => coder.always(number, &mut member.0),
        },
    }
}

fn with_member<'a>(
    coder: &mut Coder<'a>,
    number: u32,
    member: &mut NodeId,
    parameters: &mut dyn FnMut(&mut Coder<'a>),
) {
    coder.message(number, &mut |coder| {
        coder.number(1, &mut member.0);
        parameters(coder);
    });
}

/// Reads or writes the fields of an action that has more than one number.
fn fields(coder: &mut Coder<'_>, number: u32, shown: &mut Action) {
    match shown {
        Action::Request {
            client: from,
            member,
            request: asked,
        } => {
            client(coder, from);
            coder.number(2, &mut member.0);
            request(coder, number, asked);
        }
        Action::Run {
            client: from,
            program,
            typed,
        } => {
            client(coder, from);
            inside(coder, program);
            coder.text(3, typed);
        }
        Action::Launch { machine, launch } => {
            coder.number(1, &mut machine.0);
            inside(coder, launch);
        }
        Action::Data { change } => inside(coder, change),
        Action::Signal { client: to, signal } => {
            client(coder, to);
            let mut number = SIGNALS
                .iter()
                .position(|known| known == signal)
                .unwrap_or(0) as u64;
            coder.number(2, &mut number);
            match usize::try_from(number).ok().and_then(|at| SIGNALS.get(at)) {
                Some(known) => *signal = *known,
                None => coder.fail(OpenError::Unknown),
            }
        }
        Action::OpenShop { workers, pods } => {
            for (field, count) in [(1, workers), (2, pods)] {
                let mut number = u64::from(*count);
                coder.number(field, &mut number);
                *count = u8::try_from(number).unwrap_or(u8::MAX);
            }
        }
        Action::RestartWorker { client: worker } => client(coder, worker),
        Action::Feed { run, input } => {
            coder.number(1, &mut run.0);
            inside(coder, input);
        }
        Action::SetLoad { client: from, load } => {
            client(coder, from);
            // Without a load there is no second field.
            let next = if load.is_some() { 2 } else { 0 };
            if coder.choice(next) == 2 {
                inside(coder, load.get_or_insert_default());
            }
        }
        Action::Partition { groups } => {
            coder.messages(1, groups, Vec::new(), MEMBER_LIMIT, |coder, group| {
                let mut numbers = group.iter().map(|member| member.0).collect();
                coder.numbers(1, &mut numbers, MEMBER_LIMIT);
                *group = numbers.into_iter().map(NodeId).collect();
            });
        }
        Action::During {
            action: inner,
            for_us: number,
        }
        | Action::At {
            action: inner,
            time: SimTime(number),
        } => {
            coder.number(1, number);
            action(coder, inner);
        }
        // `Heal` and `ResetNetwork` have no fields.
        _ => {}
    }
}

/// Reads or writes a value that has an encoding of its own.
fn inside<T: Codec + Clone + Default>(coder: &mut Coder<'_>, value: &mut T) {
    let mut bytes = match coder.reads() {
        true => Bytes::new(),
        false => encode(value).into(),
    };
    coder.bytes(2, &mut bytes);
    if coder.reads() {
        match decode(&bytes) {
            Ok(read) => *value = read,
            Err(_) => coder.fail(OpenError::Value("a command cannot be decoded")),
        }
    }
}

/// The number of the shortest form that has room for the whole request.
fn form(request: &Request) -> u32 {
    let (number, plain) = match request.clone() {
        Request::Put(PutRequest { key, value, .. }) => (PUT, Request::put(key, value)),
        Request::Range(RangeRequest {
            key, serializable, ..
        }) => (GET, Request::get(key, serializable)),
        Request::DeleteRange(DeleteRangeRequest { key, .. }) => (DELETE, Request::delete(key)),
        _ => return ASK,
    };
    if plain == *request { number } else { ASK }
}

/// Reads or writes a request in the form with this number.
fn request(coder: &mut Coder<'_>, form: u32, request: &mut Request) {
    let mut serializable = false;
    let (mut first, mut value) = match request {
        _ if coder.reads() => Default::default(),
        Request::Put(put) if form == PUT => (put.key.clone(), put.value.clone()),
        Request::Range(get) if form == GET => {
            serializable = get.serializable;
            (get.key.clone(), Bytes::new())
        }
        Request::DeleteRange(delete) if form == DELETE => (delete.key.clone(), Bytes::new()),
        ref all => (all.encode().into(), Bytes::new()),
    };
    coder.bytes(3, &mut first);
    *request = match form {
        PUT => {
            coder.bytes(4, &mut value);
            Request::put(first, value)
        }
        GET => {
            coder.flag(false, 4, &mut serializable);
            Request::get(first, serializable)
        }
        DELETE => Request::delete(first),
        _ => match Request::decode(&first) {
            Ok(known) => known,
            Err(_) => return coder.fail(OpenError::Value("a request cannot be decoded")),
        },
    };
}
