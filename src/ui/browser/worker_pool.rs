//! A pool of Web Workers that run the app's Wasm module. Each gets its task as a string and posts strings back.

use super::{Listener, now_ms, query_selector, window};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::js_sys::{Array, Reflect, global};
use web_sys::{DedicatedWorkerGlobalScope, Event, MessageEvent, Worker};

/// The name of the worker's global variable that holds its task. `start/worker.js` sets it.
const TASK_GLOBAL_NAME: &str = "work";
/// The property of `<link rel=worker>` that holds the compiled Wasm modules. `start/program.js` sets it.
const MODULES_PROPERTY: &str = "modules";

/// A set of running Web Workers. Dropping the pool terminates them.
pub(crate) struct WorkerPool {
    workers: Vec<(Worker, [Listener; 2])>,
    inbox: Rc<RefCell<Vec<(usize, String)>>>,
    has_failed: Rc<Cell<bool>>,
    started_ms: f64,
}

impl WorkerPool {
    /// The interval at which callers should poll [`WorkerPool::take_messages`].
    pub(crate) const POLL_INTERVAL_MS: u32 = 200;

    /// Returns the number of workers to start: one per CPU core, minus one for the main thread, but at least one.
    pub(crate) fn default_size() -> usize {
        let is_browser = cfg!(target_arch = "wasm32");
        let cores = is_browser.then(|| window().navigator().hardware_concurrency());
        (cores.unwrap_or(1.0) as usize).saturating_sub(1).max(1)
    }

    /// Starts one worker per task. Returns `None` where workers are unavailable (`file:` pages, sandboxed iframes).
    pub(crate) fn new(tasks: Vec<String>) -> Option<WorkerPool> {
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

    /// Returns the messages received since the last call, each with the index of the worker that sent it.
    pub(crate) fn take_messages(&self) -> Vec<(usize, String)> {
        self.inbox.take()
    }

    /// Returns whether any worker has fired an `error` event.
    pub(crate) fn has_failed(&self) -> bool {
        self.has_failed.get()
    }

    /// Returns the time since the workers were started.
    pub(crate) fn elapsed_ms(&self) -> f64 {
        now_ms() - self.started_ms
    }

    pub(crate) fn terminate_all_except(&self, index: usize) {
        let others = self.workers.iter().enumerate();
        let others = others.filter(|(other, _)| *other != index);
        others.for_each(|(_, (worker, _))| worker.terminate());
    }
}

impl Drop for WorkerPool {
    fn drop(&mut self) {
        for (worker, _) in &self.workers {
            worker.terminate();
        }
    }
}

/// The entry point inside a Web Worker. Calls `work` with the task and a callback that posts to the main thread.
pub(crate) fn run_worker(work: fn(&str, &mut dyn FnMut(String))) {
    let scope: DedicatedWorkerGlobalScope = global().unchecked_into();
    let text = Reflect::get(&scope, &TASK_GLOBAL_NAME.into()).ok();
    let text = text.and_then(|text| text.as_string()).unwrap_or_default();
    work(&text, &mut |message| {
        // Fails only for values that cannot be cloned, and a string can.
        let _ = scope.post_message(&message.into());
    });
}
