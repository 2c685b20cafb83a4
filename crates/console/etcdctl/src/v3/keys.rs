//! The v3 `get`, `put`, `del` and `compaction` commands.

use super::connect::{connect, exact_args, key_range, run_with_timeout, wrap_store_request};
use crate::command::{Command, Invocation, NextStep};
use crate::flags::Flag;
use crate::go;
use crate::output::{Format, StopReason, exit, fail};
use crate::printer::Subcommand;
use bytes::Bytes;
use quorum_kv::{
    CompactionRequest, DeleteRangeRequest, LeaseId, PutRequest, RangeRequest, Request, SortOrder,
    SortTarget,
};

pub(super) const CONSISTENCY_FLAG: Flag = Flag::text(
    "consistency",
    "l: linearizable; s: serializable (may be stale)",
)
.with_default("l");

pub(crate) const GET: Command = Command::new(
    "get [options] <key> [range_end]",
    "Read a key or a range of keys",
)
.with_handler(get)
.with_flags(&[
    CONSISTENCY_FLAG,
    Flag::text("order", "sort order: ASCEND or DESCEND"),
    Flag::text("sort-by", "sort by CREATE, KEY, MODIFY, VALUE or VERSION"),
    Flag::int("limit", "maximum number of results"),
    Flag::bool_off("prefix", "all keys with this prefix"),
    Flag::bool_off("from-key", "all keys from this key onwards"),
    Flag::int("rev", "read as of this revision"),
    Flag::bool_off("keys-only", "print only the keys"),
    Flag::bool_off("count-only", "print only the count"),
    Flag::bool_off("print-value-only", "print only the values (simple output)"),
    Flag::int(
        "min-create-rev",
        "only keys created at or after this revision",
    ),
    Flag::int(
        "max-create-rev",
        "only keys created at or before this revision",
    ),
    Flag::int(
        "min-mod-rev",
        "only keys last modified at or after this revision",
    ),
    Flag::int(
        "max-mod-rev",
        "only keys last modified at or before this revision",
    ),
]);

fn get(call: &mut Invocation) -> Result<NextStep, StopReason> {
    let request = range_request(call)?;
    let timeout = call.flag_micros("command-timeout");
    let client = connect(call)?;
    let value_only = call.flag_bool("print-value-only");
    // etcdctl rejects these flag combinations only after it has received the response.
    let usage_error = if call.flag_bool("count-only") && client.format != Format::Fields {
        Some("--count-only is only for `--write-out=fields`")
    } else if value_only && client.format != Format::Simple {
        Some("print-value-only is only for `--write-out=simple`")
    } else {
        None
    };
    let subcommand = Subcommand::Get {
        value_only,
        usage_error,
    };
    client.into_run_step(
        timeout,
        wrap_store_request(Request::Range(request)),
        subcommand,
    )
}

pub(crate) const PUT: Command = Command::new(
    "put [options] <key> <value> (the value may come from standard input)",
    "Store a value under a key",
)
.with_handler(|call| {
    let request = Request::Put(put_request(call)?);
    run_with_timeout(call, wrap_store_request(request), Subcommand::Stateless)
})
.with_flags(&[
    Flag::text("lease", "the lease to attach the key to, in hexadecimal").with_default("0"),
    Flag::bool_off("prev-kv", "print the previous key and value"),
    Flag::bool_off("ignore-value", "keep the current value"),
    Flag::bool_off("ignore-lease", "keep the current lease"),
]);

pub(crate) const DEL: Command = Command::new(
    "del [options] <key> [range_end]",
    "Delete a key or a range of keys",
)
.with_handler(|call| {
    let request = Request::DeleteRange(delete_request(call)?);
    run_with_timeout(call, wrap_store_request(request), Subcommand::Stateless)
})
.with_flags(&[
    Flag::bool_off("prefix", "all keys with this prefix"),
    Flag::bool_off("prev-kv", "print the deleted keys and values"),
    Flag::bool_off("from-key", "all keys from this key onwards"),
    Flag::bool_off("range", "delete a range without a warning"),
]);

pub(crate) const COMPACTION: Command = Command::new(
    "compaction [options] <revision>",
    "Discard the history before a revision",
)
.with_handler(|call| {
    let [text] = exact_args(call, "compaction command needs 1 argument")?;
    let revision = go::parse_int(&text, 10).or_else(|reason| fail(exit::ERROR, reason))?;
    let physical = call.flag_bool("physical");
    let client = connect(call)?;
    let request = Request::Compaction(CompactionRequest { revision, physical });
    let timeout = call.flag_micros("command-timeout");
    client.into_run_step(
        timeout,
        wrap_store_request(request),
        Subcommand::Compaction(revision),
    )
})
.with_flags(&[Flag::bool_off(
    "physical",
    "wait until old revisions are physically removed",
)]);

/// Builds the request for `get` from the command's arguments and flags.
pub(super) fn range_request(call: &mut Invocation) -> Result<RangeRequest, StopReason> {
    let args = call.args();
    let Some(key) = args.first() else {
        let message = "get command needs one argument as key and an optional argument as range_end";
        return fail(exit::BAD_ARGS, message);
    };
    check_exclusive(call, "prefix", "from-key")?;
    check_exclusive(call, "keys-only", "count-only")?;
    let serializable = match call.flag_text("consistency") {
        "s" => true,
        "l" => false,
        other => {
            let reason = format!("unknown consistency flag {}", go::quote(other.as_bytes()));
            return fail(exit::BAD_FEATURE, reason);
        }
    };
    let (key, range_end) = checked_range(call, key, args.get(1))?;
    let (order, target) = (call.flag_text("order"), call.flag_text("sort-by"));
    let mut sort_order = match order.to_ascii_uppercase().as_str() {
        "" => SortOrder::None,
        "ASCEND" => SortOrder::Ascend,
        "DESCEND" => SortOrder::Descend,
        _ => return fail(exit::BAD_FEATURE, format!("bad sort order {order}")),
    };
    let sort_target = match target.to_ascii_uppercase().as_str() {
        "" | "KEY" => SortTarget::Key,
        "CREATE" => SortTarget::Create,
        "MODIFY" => SortTarget::Mod,
        "VALUE" => SortTarget::Value,
        "VERSION" => SortTarget::Version,
        _ => return fail(exit::BAD_FEATURE, format!("bad sort target {target}")),
    };
    if sort_target == SortTarget::Key && sort_order == SortOrder::Ascend {
        // Ascending by key is already the store's natural order.
        sort_order = SortOrder::None;
    }
    let (min_create_revision, max_create_revision) = revision_bounds(call, "Create")?;
    let (min_mod_revision, max_mod_revision) = revision_bounds(call, "Mod")?;
    Ok(RangeRequest {
        key,
        range_end,
        limit: call.flag_int("limit"),
        revision: call.flag_int("rev").max(0),
        sort_order,
        sort_target,
        serializable,
        keys_only: call.flag_bool("keys-only"),
        count_only: call.flag_bool("count-only"),
        min_mod_revision,
        max_mod_revision,
        min_create_revision,
        max_create_revision,
    })
}

/// Returns the minimum and maximum revision of a `kind`, which is `Create` or `Mod`. 0 means no bound.
fn revision_bounds(call: &Invocation, kind: &str) -> Result<(i64, i64), StopReason> {
    let flag = |bound| format!("{bound}-{}-rev", kind.to_ascii_lowercase());
    let [min, max] = ["min", "max"].map(|bound| call.flag_int(&flag(bound)).max(0));
    if max > 0 && min > max {
        let reason = format!("getMin{kind}Rev(={min}) > getMax{kind}Rev(={max})");
        return fail(exit::BAD_FEATURE, reason);
    }
    Ok((min, max))
}

pub(super) fn put_request(call: &mut Invocation) -> Result<PutRequest, StopReason> {
    const ERR_PUT_ARGS: &str = "put command needs 1 argument and input from stdin or 2 arguments";
    let args = call.args();
    let Some(key) = args.first().cloned() else {
        return fail(exit::BAD_ARGS, ERR_PUT_ARGS);
    };
    let ignore_value = call.flag_bool("ignore-value");
    if ignore_value && args.len() > 1 {
        let message = "put command needs only 1 argument when 'ignore-value' is set";
        return fail(exit::BAD_ARGS, message);
    }
    let value = match args.get(1) {
        _ if ignore_value => String::new(),
        Some(value) => value.clone(),
        None => match call.stdin.read_to_end()? {
            "" => return fail(exit::BAD_ARGS, ERR_PUT_ARGS),
            value => value.to_owned(),
        },
    };
    let lease = go::parse_int(call.flag_text("lease"), 16).or_else(|reason| {
        let message = format!("bad lease ID ({reason}), expecting ID in Hex");
        fail(exit::BAD_ARGS, message)
    })?;
    Ok(PutRequest {
        key: key.into(),
        value: value.into(),
        lease: LeaseId(lease),
        prev_kv: call.flag_bool("prev-kv"),
        ignore_value,
        ignore_lease: call.flag_bool("ignore-lease"),
    })
}

pub(super) fn delete_request(call: &mut Invocation) -> Result<DeleteRangeRequest, StopReason> {
    let args = call.args();
    let ([key] | [key, _]) = args else {
        let message = "del command needs one argument as key and an optional argument as range_end";
        return fail(exit::BAD_ARGS, message);
    };
    check_exclusive(call, "prefix", "from-key")?;
    let (key, range_end) = checked_range(call, key, args.get(1))?;
    if args.len() > 1 && !call.flag_bool("range") {
        warn_of_range_delete(call, &key, &range_end);
    }
    Ok(DeleteRangeRequest {
        key,
        range_end,
        prev_kv: call.flag_bool("prev-kv"),
    })
}

fn warn_of_range_delete(call: &mut Invocation, key: &[u8], end: &[u8]) {
    if call.release().pauses_before_range_delete {
        let (key, end) = (go::quote(key), go::quote(end));
        call.out.eprintln(&format!(
            "Warning: Keys between {key} and {end} will be deleted. Please interrupt the command within next 2 seconds to cancel. You can provide `--range` flag to avoid the delay."
        ));
        call.out
            .hint("the delay is not simulated, so the command goes on at once.");
    } else {
        call.out.eprintln(
            "In etcd v3.6, the operation will be suspended for a few seconds to provide the user \
             time to verify range.",
        );
    }
}

/// Fails if the boolean flags `first` and `second` are both set.
fn check_exclusive(call: &Invocation, first: &str, second: &str) -> Result<(), StopReason> {
    if !(call.flag_bool(first) && call.flag_bool(second)) {
        return Ok(());
    }
    let reason = format!("`--{first}` and `--{second}` cannot be set at the same time, choose one");
    fail(exit::BAD_ARGS, reason)
}

/// Returns a request's `(key, range_end)`. Fails if `end` is given together with `--prefix` or `--from-key`.
fn checked_range(
    call: &Invocation,
    key: &str,
    end: Option<&String>,
) -> Result<(Bytes, Bytes), StopReason> {
    if end.is_some() && (call.flag_bool("prefix") || call.flag_bool("from-key")) {
        let reason =
            "too many arguments, only accept one argument when `--prefix` or `--from-key` is set";
        return fail(exit::BAD_ARGS, reason);
    }
    Ok(key_range(call, key, end))
}
