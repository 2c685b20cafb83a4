//! Histories in EDN, as Jepsen and Knossos write them.

use super::events::{History, Unreadable};
use super::jepsen::{Reader, WrittenEvent};
use clojure_reader::parse::{Node, NodeKind, SourceReader, parse};

/// Reads events, one after the other or in one vector.
pub(super) fn read(text: &str) -> Result<History, Unreadable> {
    let mut reader = SourceReader::new(text);
    let mut events = Reader::default();
    loop {
        let node = parse(&mut reader).map_err(|error| {
            let why = format!("invalid EDN: {:?}", error.code);
            Unreadable::new(error.line.unwrap_or(1), why)
        })?;
        let end = reader.remaining().is_empty();
        if end && node.kind == NodeKind::Nil {
            return Ok(events.finish());
        }
        take(&mut events, &node, DEPTH)?;
    }
}

/// How deep events may be nested: tagged maps in a list.
const DEPTH: usize = 3;

fn take(events: &mut Reader, node: &Node<'_>, depth: usize) -> Result<(), Unreadable> {
    match &node.kind {
        NodeKind::Vector(nodes, _) | NodeKind::List(nodes, _) if depth > 0 => nodes
            .iter()
            .try_for_each(|node| take(events, node, depth - 1)),
        // `#jepsen.history.Op{…}` and the like.
        NodeKind::Tagged(_, _, node) if depth > 0 => take(events, node, depth - 1),
        NodeKind::Map(fields, _) => match event(node, fields)? {
            Some(event) => events.happen(&event),
            None => Ok(()),
        },
        _ => Err(wrong(
            node,
            "an operation must be a map such as {:process 0, :type :invoke, :f :read, :value nil}",
        )),
    }
}

fn wrong(node: &Node<'_>, why: impl Into<String>) -> Unreadable {
    Unreadable::new(node.span().0.line, why)
}

/// Reads the fields of an event; `None` if it is not a client's.
fn event<'e>(
    node: &'e Node<'e>,
    fields: &'e [(Node<'e>, Node<'e>)],
) -> Result<Option<WrittenEvent<'e>>, Unreadable> {
    const NIL: &NodeKind<'_> = &NodeKind::Nil;
    let field = |name: &str| {
        let mut fields = fields.iter();
        let found = fields.find(|(key, _)| key.kind == NodeKind::Key(name));
        found.map(|(_, value)| &value.kind)
    };
    let process = match field("process") {
        Some(NodeKind::Int(process)) => process.to_string(),
        Some(NodeKind::Str(process)) if process.parse::<u64>().is_ok() => (*process).to_owned(),
        Some(_) => return Ok(None),
        None => {
            return Err(wrong(
                node,
                "this operation has no :process; add a process number",
            ));
        }
    };
    let name = |key: &'static str, choices: &str| match field(key) {
        Some(NodeKind::Key(name)) => Ok(*name),
        _ => Err(wrong(
            node,
            format!("this operation has no :{key}; use one of {choices}"),
        )),
    };
    Ok(Some(WrittenEvent {
        line: node.span().0.line,
        process,
        kind: name("type", ":invoke, :ok, :fail, :info")?,
        f: name("f", ":read, :write, :cas")?,
        value: field("value").unwrap_or(NIL),
    }))
}
