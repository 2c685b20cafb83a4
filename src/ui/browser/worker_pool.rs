//! Web workers: threads that run the same program without a page. Each gets its work as a string, and answers with
//! strings.

use super::{Listener, now_ms, query_selector, window};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::js_sys::{Array, Reflect, global};
use web_sys::{DedicatedWorkerGlobalScope, Event, MessageEvent, Worker};

/// The global variable of a worker that holds its work. `start/worker.js` sets it.
const TASK_GLOBAL: &str = "work";
/// The property of the link to the worker's script that holds the compiled program. `start/program.js` sets it.
const MODULES_PROPERTY: &str = "modules";

/// Running workers. Dropping this terminates them.
pub struct WorkerPool {
    workers: Vec<(Worker, [Listener; 2])>,
    inbox: Rc<RefCell<Vec<(usize, String)>>>,
    has_failed: Rc<Cell<bool>>,
    started_ms: f64,
}

impl WorkerPool {
    /// How often to read the answers of workers, in milliseconds.
    pub const POLL_INTERVAL_MS: u32 = 200;

    /// How many workers to start: one per processor, except one for the page.
    pub fn default_size() -> usize {
        let is_page = cfg!(target_arch = "wasm32");
        let processors = is_page.then(|| window().navigator().hardware_concurrency());
        (processors.unwrap_or(1.0) as usize)
            .saturating_sub(1)
            .max(1)
    }

    /// Starts a worker for each text. `None` if the browser allows this page no workers: in a file, in a sandboxed
    /// frame.
    pub fn new(tasks: Vec<String>) -> Option<WorkerPool> {
        if !cfg!(target_arch = "wasm32") {
            return None;
        }
        let link = query_selector("link[rel=worker]")?;
        let script = link.get_attribute("href")?;
        let modules = Reflect::get(&link, &MODULES_PROPERTY.into()).ok()?;
        let mut pool = WorkerPool {
            workers: Vec::new(),
            inbox: Rc::default(),
            has_failed: Rc::default(),
            started_ms: now_ms(),
        };
        for (index, task) in tasks.into_iter().enumerate() {
            let worker = Worker::new(&script).ok()?;
            let (inbox, failed) = (pool.inbox.clone(), pool.has_failed.clone());
            let listeners = [
                Listener::new(&worker, "message", move |event: MessageEvent| {
                    let text = event.data().as_string();
                    inbox.borrow_mut().push((index, text.unwrap_or_default()));
                }),
                Listener::new(&worker, "error", move |_: Event| failed.set(true)),
            ];
            let posted = worker.post_message(&Array::of2(&modules, &task.into()));
            pool.workers.push((worker, listeners));
            posted.ok()?;
        }
        Some(pool)
    }

    /// The answers since the last call, each with the index of its worker.
    pub fn take_messages(&self) -> Vec<(usize, String)> {
        self.inbox.take()
    }

    /// Whether a worker has stopped with an error.
    pub fn has_failed(&self) -> bool {
        self.has_failed.get()
    }

    /// How long the workers have been running, in milliseconds.
    pub fn elapsed_ms(&self) -> f64 {
        now_ms() - self.started_ms
    }

    /// Terminates all workers except the one at this index.
    pub fn terminate_others(&self, index: usize) {
        let others = self.workers.iter().enumerate();
        let others = others.filter(|(other, _)| *other != index);
        others.for_each(|(_, (worker, _))| worker.terminate());
    }
}

impl Drop for WorkerPool {
    fn drop(&mut self) {
        self.workers
            .iter()
            .for_each(|(worker, _)| worker.terminate());
    }
}

/// The main function of a worker. `work` gets the worker's text, and a callback for its answers.
pub fn run_worker(work: fn(&str, &mut dyn FnMut(String))) {
    let scope: DedicatedWorkerGlobalScope = global().unchecked_into();
    let text = Reflect::get(&scope, &TASK_GLOBAL.into()).ok();
    let text = text.and_then(|text| text.as_string()).unwrap_or_default();
    work(&text, &mut |message| {
        // Fails only for values that cannot be cloned, and a string can.
        let _ = scope.post_message(&message.into());
    });
}
