//! Code splitting: the names of the lazily loaded Wasm chunks.

/// A lazily loaded part of the Wasm module. `pages/chunks.rs` lists the entry points of each.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Chunk {
    /// Always loaded: the engine, cluster diagram, Raft log table, clients and saved runs.
    Core,
    /// The playground's controls, status line and tour.
    Playground,
    /// The playground's experiments and stepping. It loads once the playground responds.
    Explore,
    /// The cards, the timeline's state and the embed route. It is part of the explore, lesson and
    /// workbench chunks.
    Controls,
    /// The *Logs* view, which printouts use too.
    Logs,
    /// *Edit logs*, and the script language's `start logs`.
    LogEditor,
    /// Lessons, Markdown, the script language, and the view of one member's knowledge.
    Lesson,
    /// All routes and tools that are in no other chunk.
    Workbench,
    /// The grading route, the export for real etcd, and the embed dialog with its SCORM export.
    Teacher,
    /// The `etcdctl` console.
    Console,
    /// The console's `jq`.
    Jq,
    /// The analysis of a real cluster's etcd logs.
    Incident,
    /// All languages except English.
    Translations,
}

impl Chunk {
    pub const FOR_WORKBENCH: &[Chunk] = &[Chunk::Lesson, Chunk::Workbench];
    /// The chunks that the log analysis route needs. They include the full simulator's, because the route links to it.
    pub const FOR_INCIDENT: &[Chunk] = &[Chunk::Lesson, Chunk::Workbench, Chunk::Incident];
    /// The chunks that load in the background, in order.
    pub const PREFETCHED: &[Chunk] =
        &[Chunk::Lesson, Chunk::Workbench, Chunk::Console, Chunk::Logs];

    /// Parses a chunk name as used in `start/chunks.js`.
    pub fn from_name(name: &str) -> Option<Chunk> {
        Some(match name {
            "playground" => Chunk::Playground,
            "explore" => Chunk::Explore,
            "controls" => Chunk::Controls,
            "logs" => Chunk::Logs,
            "editor" => Chunk::LogEditor,
            "teacher" => Chunk::Teacher,
            "lesson" => Chunk::Lesson,
            "workbench" => Chunk::Workbench,
            "console" => Chunk::Console,
            "incident" => Chunk::Incident,
            "translations" => Chunk::Translations,
            _ => return None,
        })
    }
}
