//! Web workers: threads that run the same program without a page. Each gets its work as a string, and answers with
//! strings.

use super::{Listener, find, now_ms, window};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::js_sys::{Array, Reflect, global};
use web_sys::{DedicatedWorkerGlobalScope, Event, MessageEvent, Worker};

/// The global variable of a worker that holds its work. `start/worker.js` sets it.
const WORK: &str = "work";
/// The property of the link to the worker's script that holds the compiled program. `start/program.js` sets it.
const MODULES: &str = "modules";

/// Running workers. Dropping this terminates them.
pub struct Crew {
    workers: Vec<(Worker, [Listener; 2])>,
    told: Rc<RefCell<Vec<(usize, String)>>>,
    failed: Rc<Cell<bool>>,
    began: f64,
}

impl Crew {
    /// How often to read the answers of workers, in milliseconds.
    pub const PAUSE_MS: u32 = 200;

    /// How many workers to start: one per processor, except one for the page.
    pub fn size() -> usize {
        let is_page = cfg!(target_arch = "wasm32");
        let processors = is_page.then(|| window().navigator().hardware_concurrency());
        (processors.unwrap_or(1.0) as usize)
            .saturating_sub(1)
            .max(1)
    }

    /// Starts a worker for each text. `None` if the browser allows this page no workers: in a file, in a sandboxed
    /// frame.
    pub fn new(works: Vec<String>) -> Option<Crew> {
        if !cfg!(target_arch = "wasm32") {
            return None;
        }
        let link = find("link[rel=worker]")?;
        let script = link.get_attribute("href")?;
        let modules = Reflect::get(&link, &MODULES.into()).ok()?;
        let mut crew = Crew {
            workers: Vec::new(),
            told: Rc::default(),
            failed: Rc::default(),
            began: now_ms(),
        };
        for (place, work) in works.into_iter().enumerate() {
            let worker = Worker::new(&script).ok()?;
            let (told, failed) = (crew.told.clone(), crew.failed.clone());
            let listeners = [
                Listener::new(&worker, "message", move |event: MessageEvent| {
                    let text = event.data().as_string();
                    told.borrow_mut().push((place, text.unwrap_or_default()));
                }),
                Listener::new(&worker, "error", move |_: Event| failed.set(true)),
            ];
            let begun = worker.post_message(&Array::of2(&modules, &work.into()));
            crew.workers.push((worker, listeners));
            begun.ok()?;
        }
        Some(crew)
    }

    /// The answers since the last call, each with the index of its worker.
    pub fn take(&self) -> Vec<(usize, String)> {
        self.told.take()
    }

    /// Whether a worker has stopped with an error.
    pub fn has_failed(&self) -> bool {
        self.failed.get()
    }

    /// How long the workers have been running, in milliseconds.
    pub fn ms(&self) -> f64 {
        now_ms() - self.began
    }

    /// Terminates all workers except the one at this index.
    pub fn leave(&self, place: usize) {
        let others = self.workers.iter().enumerate();
        let others = others.filter(|(other, _)| *other != place);
        others.for_each(|(_, (worker, _))| worker.terminate());
    }
}

impl Drop for Crew {
    fn drop(&mut self) {
        self.workers
            .iter()
            .for_each(|(worker, _)| worker.terminate());
    }
}

/// The main function of a worker. `work` gets the worker's text, and a callback for its answers.
pub fn serve(work: fn(&str, &mut dyn FnMut(String))) {
    let scope: DedicatedWorkerGlobalScope = global().unchecked_into();
    let text = Reflect::get(&scope, &WORK.into()).ok();
    let text = text.and_then(|text| text.as_string()).unwrap_or_default();
    work(&text, &mut |told| {
        // Fails only for values that cannot be cloned, and a string can.
        let _ = scope.post_message(&told.into());
    });
}
