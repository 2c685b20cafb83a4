//! The interface: shows the data of [`crate::view`], and handles what a person does.
//!
//! Floors, lowest first; each imports only from those before it, and `tests/architecture.rs` checks that:
//! `browser`, `scheduler`, `player`, `components`, `layout`, `tools`, `pages`, `prerender`, `app`. `ARCHITECTURE.md` says what each owns.
//!
//! # Hooks for end-to-end tests
//! Accessible names and roles come first: buttons (Play, Pause, Step, Cut, Heal, Put, Get, Delete,
//! Crash, Restart, …), fields by their labels, members as buttons named "infra4, leader of term 3,
//! log up to 8, committed 7". Where they do not suffice:
//!
//! | hook | what |
//! |---|---|
//! | `.member[data-member=4]` with `data-role`, `data-term` | a member on the stage; roles: follower, pre-candidate, candidate, leader, crashed |
//! | `[data-flight]`, `[data-testid=loss]` | a message on its way; a lost one |
//! | `[data-client="client A"]` | a client's card |
//! | `[data-testid=wall]` | a cut; a click heals it |
//! | `[data-vital=writes]`, `can-lose`, `term`, `revision`, `violated`; `.vitals[data-leader=infra1]` | the vitals; who leads |
//! | `[data-testid=sentence]` | the sentence below the stage |
//! | `.logrow[data-member=4] .cell[data-index=8]` with `data-state`, `data-term` | a log entry; states: committed, stored, unsynced, missing, snapshot |
//! | `[data-testid=answer]` with `data-outcome`, `data-member`; `.write-state` | an operation; outcomes: pending, done, failed, unknown |
//! | `[data-testid=member] [data-fact=commit]`, `log`, `applied`, `voted`, `leader`, `disk`, `revision` | the inspector |
//! | `[data-testid=keys] [data-key=name]` | a key in the inspector |
//! | `#tab-keys`, `#tab-clients`, `#tab-checks` | the other tabs |
//! | `#key-list [data-key]`, `[data-testid=key-page]`, `key-history`, `stores`, `leases` with `[data-lease]` | the keys |
//! | `[data-testid=clients]`, `clients-tip`, `clients-chosen`, `operation` | the operations of clients, and the page of one |
//! | `[data-testid=checks] [data-property]` with `data-verdict`: ok, faint, warn, error; `evidence` | the checks |
//! | `.split-dock`, `.split-side` | the edges that a person can drag |
//! | `[data-testid=clock]`, `speed`; `.clock[data-step][data-seed]` | the transport |
//! | `[data-testid=why]`, `why-question`, `why-rule`; `.why-chain li` with `.moment` | an answer: the question, the rule, the facts with their moments |
//! | `[data-testid=certainty][data-verdict=certain]`, `open`, `gone`; `.future` | the line of certainty, with a row for each future |
//! | `[data-testid=life-card]`, `life` | the life of an entry: the card, the table |
//! | `[data-testid=sequence]`, `sequence-tip`, `sequence-chosen`; `.sq-plot`, `.sq-name[data-lane]`; a class per look, see `view::sequence::ShapeStyle` | the sequence view |
//! | `.tl-area`, `.tl-playhead`, `.tl-elected`, `.tl-crash`, `.tl-cut`, `.tl-branch` | the timeline: one path per look, one button per branch |
//! | `[data-testid=outage]`, `outages`; `.tl-write`, `.tl-unknown`, `.tl-selected` | in the timeline: how long nobody could write, and the sum; the marks of requests |
//! | `main[data-inspector]`, `#open-left`, `#open-log`, `#open-inspector` | the parts that can be opened, and their buttons |
//! | `[data-testid=stands]` | what the console says while the run is paused |
//! | `[data-testid=time-tip]`, `time-told` | the tooltip of the timeline; the result of the last step, undo or branch |
//! | `[data-branch]`, `[data-testid=compared]` | the panel of the branches |
//! | `#share-link`, `[data-testid=link-length]`, `#trouble-text`, `#broken` | sharing; why something could not be opened; the overlay after a crash |
//! | `#left`, `.scenario[data-scenario]`, `[data-testid=scenario]`, `scenario-step`, `scenario-state`; `.script [data-line]` with `data-state` | the sidebar: the scenarios, the one that is being watched, its script |
//! | `[data-testid=real]`, `#real-text`, `[data-testid=flags]` | the files for real etcd: the page, the text of the file; the flags of a member in the inspector |
//! | `[data-testid=planner]`, `planner-quorum`, `planner-tolerated`, `planner-why`, `[data-shape=3-2][data-stands]`, `[data-available=5]` | the quorum planner: its sums, the ways to cut, how often there is a quorum |
//! | `[data-testid=what-if]`, `what-if-sentence`, `[data-figure=Leaderless]` with `data-differs`, `.promises` for those that are broken; `[data-testid=both]` | the comparison with other settings: its page, and both runs side by side |
//! | `[data-testid=search]`, `search-sum`, `search-failure`, `search-size` with `data-shortest` | the search for a run that goes wrong |
//! | `[data-testid=incident]`, `incident-progress`, `incident-log`, `incident-clock`; `[data-finding=0]` with the class `logged` or `concluded` | the logs of a real cluster: what happened, a log |
//! | `#lesson-next` with `data-plays` | the button that leads on in a lesson, and whether it skips a story that plays |
//! | `html[data-settled]`; `.chunk-note`, `.chunk-place` | the chunks of the program that come unasked are there; what says that one is not |
//! | `[data-press]`, `[data-testid=status]`, `.pg-tour[data-step]`, `.pg-write`, `.suggested` | the playground: its buttons, status line, tour, writes, and the highlighted button |
//! | `.meter[data-state][data-shown]`, `.applied`, `.unapplied`, `.stale`, `.side-tint[data-quorum]` | the replication on the stage |
//! | `#sheet-log`, `#sheet-write`, `#sheet-member` | the log, the dock and the inspector |

pub mod app;
pub mod browser;
pub mod components;
pub mod layout;
pub mod pages;
pub mod player;
pub mod prerender;
pub mod scheduler;
pub mod tools;

/// Mounts the Yew app on the element `#app`. In a Web Worker, which has no `window`, runs the worker's task instead.
pub fn run() {
    let Some(window) = web_sys::window() else {
        return browser::run_worker(pages::chunks::workbench::run_worker_task);
    };
    let document = window.document();
    if let Some(root) = document.and_then(|document| document.get_element_by_id("app")) {
        yew::Renderer::<app::App>::with_root(root).render();
    }
}

/// Loads the named Wasm chunks; call it before [`run()`]. Ignores unknown names. Returns `false` if a chunk fails to
/// load.
pub async fn load(names: &[String]) -> bool {
    let names = names.iter();
    for chunk in names.filter_map(|name| player::Chunk::from_name(name)) {
        chunk.load().await;
        if !chunk.is_loaded() {
            return false;
        }
    }
    true
}
