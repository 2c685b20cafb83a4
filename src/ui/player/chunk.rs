//! The chunks of the program: what a browser loads only when it is needed.

/// A chunk of the program. `pages/chunks.rs` says what leads into each.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Chunk {
    /// The first chunk, which is always loaded: the engine, the timeline's state, the stage, the log matrix, the write form, and
    /// the code that saves and opens runs.
    Core,
    /// The playground's controls, status line, list of writes and tour.
    Playground,
    /// Lessons, Markdown, the script language, and the view of one member's knowledge.
    Lesson,
    /// All other pages and tools, except for the next two.
    Workbench,
    /// The shell with `etcdctl`.
    Console,
    /// The reader of logs.
    Incident,
    /// All languages except English.
    Translations,
}

impl Chunk {
    /// What the workbench needs.
    pub const FOR_WORKBENCH: &[Chunk] = &[Chunk::Lesson, Chunk::Workbench, Chunk::Console];
    /// What the page about an incident needs. It leads to the workbench.
    pub const FOR_INCIDENT: &[Chunk] = &[
        Chunk::Lesson,
        Chunk::Workbench,
        Chunk::Console,
        Chunk::Incident,
    ];

    /// The chunk with this name in `start/chunks.js`.
    pub fn from_name(name: &str) -> Option<Chunk> {
        Some(match name {
            "playground" => Chunk::Playground,
            "lesson" => Chunk::Lesson,
            "workbench" => Chunk::Workbench,
            "console" => Chunk::Console,
            "incident" => Chunk::Incident,
            "translations" => Chunk::Translations,
            _ => return None,
        })
    }
}
