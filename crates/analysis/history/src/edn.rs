//! Parser for histories in EDN (Clojure's data notation), as written by Jepsen and Knossos.

use super::edn_nesting;
use super::events::{History, ParseError};
use super::jepsen::{JepsenHistoryBuilder, RawEvent};
use clojure_reader::parse::{Node, NodeKind, SourceReader, parse};

/// Parses a history of EDN maps, one per event, either at the top level or inside a vector.
pub(super) fn parse_history(text: &str) -> Result<History, ParseError> {
    let mut reader = SourceReader::new(text);
    let mut builder = JepsenHistoryBuilder::default();
    let mut line = 1;
    loop {
        edn_nesting::check_first_value(reader.remaining(), line)?;
        let node = parse(&mut reader).map_err(|error| {
            let message = format!("invalid EDN: {:?}", error.code);
            ParseError::new(error.line.unwrap_or(1), message)
        })?;
        let at_end = reader.remaining().is_empty();
        if at_end && node.kind == NodeKind::Nil {
            return Ok(builder.finish());
        }
        collect_events(&mut builder, &node, MAX_NESTING_DEPTH)?;
        line = node.span().1.line;
    }
}

/// The maximum depth at which an event may be nested in EDN vectors, lists and tags. For example, the event in
/// `[#jepsen.history.Op{…}]` is at depth 2.
const MAX_NESTING_DEPTH: usize = 3;

fn collect_events(
    builder: &mut JepsenHistoryBuilder,
    node: &Node<'_>,
    depth: usize,
) -> Result<(), ParseError> {
    match &node.kind {
        NodeKind::Vector(nodes, _) | NodeKind::List(nodes, _) if depth > 0 => nodes
            .iter()
            .try_for_each(|node| collect_events(builder, node, depth - 1)),
        // A tagged map, such as `#jepsen.history.Op{…}`.
        NodeKind::Tagged(_, _, node) if depth > 0 => collect_events(builder, node, depth - 1),
        NodeKind::Map(fields, _) => match parse_event(node, fields)? {
            Some(event) => builder.handle_event(&event),
            None => Ok(()),
        },
        _ => Err(error_at_node(
            node,
            "an operation must be a map such as {:process 0, :type :invoke, :f :read, :value nil}",
        )),
    }
}

fn error_at_node(node: &Node<'_>, message: impl Into<String>) -> ParseError {
    ParseError::new(node.span().0.line, message)
}

/// Extracts an event from the fields of an EDN map. Returns `None` if its `:process` is not a client's number, as in
/// the events of Jepsen's fault injector (`:nemesis`).
fn parse_event<'e>(
    node: &'e Node<'e>,
    fields: &'e [(Node<'e>, Node<'e>)],
) -> Result<Option<RawEvent<'e>>, ParseError> {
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
            return Err(error_at_node(
                node,
                "this operation has no :process; add a process number",
            ));
        }
    };
    let name = |key: &'static str, choices: &str| match field(key) {
        Some(NodeKind::Key(name)) => Ok(*name),
        _ => Err(error_at_node(
            node,
            format!("this operation has no :{key}; use one of {choices}"),
        )),
    };
    Ok(Some(RawEvent {
        line: node.span().0.line,
        process,
        kind: name("type", ":invoke, :ok, :fail, :info")?,
        function: name("f", ":read, :write, :cas")?,
        value: field("value").unwrap_or(NIL),
    }))
}
