//! The component that draws a scenario's panels, for its storyboard and for a host page that prints code blocks.

use super::{Drawings, capture_drawings, view_themed};
use crate::ui::browser::{embedded_fonts, yield_to_browser};
use crate::ui::player::script_slice;
use crate::ui::router::ScenarioSource;
use quorum_sharing::image_export::{DrawnHandout, join_captions, scaled_image_svg};
use quorum_view::scenarios::{Handout, HandoutLoader, ScriptProblem};
use quorum_words::tr;
use serde_json::{Value, json};
use std::marker::PhantomData;
use std::rc::Rc;
use yew::prelude::*;

/// The drawn panels, or the reason why there are none.
pub(crate) type HandoutResult = Result<Rc<DrawnHandout>, String>;

#[derive(Properties, PartialEq)]
pub(crate) struct HandoutProps {
    pub source: ScenarioSource,
    pub is_dark: bool,
    pub on_done: Callback<HandoutResult>,
}

/// An invisible component that plays a scenario, and then draws and copies one panel per task. It ignores changes of its
/// properties, so give it a key.
pub(crate) struct HandoutDrawer<D> {
    job: Job,
    drawings: PhantomData<D>,
}

enum Job {
    Play(Box<HandoutLoader>),
    Draw(Box<Handout>, DrawnHandout),
    Report(HandoutResult),
    Done,
}

impl Job {
    fn new(source: &ScenarioSource) -> Job {
        let loader = match source {
            ScenarioSource::Script(text) => Ok(HandoutLoader::of_script(text)),
            ScenarioSource::BuiltIn(name) => HandoutLoader::of_built_in(name),
        };
        loader.map_or_else(Job::failed, |it| Job::Play(Box::new(it)))
    }

    fn failed(problem: ScriptProblem) -> Job {
        Job::Report(Err(problem.text()))
    }

    fn play(mut loader: Box<HandoutLoader>, should_yield: &mut dyn FnMut() -> bool) -> Job {
        match loader.advance(should_yield) {
            None => Job::Play(loader),
            Some(Err(problem)) => Job::failed(problem),
            Some(Ok(handout)) => {
                let drawn = DrawnHandout::new(&handout.title, &handout.conclusion);
                Job::Draw(Box::new(handout), drawn)
            }
        }
    }

    /// Copies the panel that has been rendered.
    fn copy_panel(handout: Box<Handout>, mut drawn: DrawnHandout) -> Job {
        let Some(drawing) = capture_drawings().pop() else {
            return Job::Report(Err(tr!("image.failed").to_owned()));
        };
        let panel = &handout.panels[drawn.panels.len()];
        let description = join_captions(&[&panel.caption, &panel.outcome.replace('`', "")]);
        drawn.panels.push((drawing, description));
        if drawn.panels.len() < handout.panels.len() {
            Job::Draw(handout, drawn)
        } else {
            Job::Report(Ok(Rc::new(drawn)))
        }
    }
}

impl<D: Drawings> Component for HandoutDrawer<D> {
    type Message = ();
    type Properties = HandoutProps;

    fn create(ctx: &Context<Self>) -> Self {
        HandoutDrawer {
            job: Job::new(&ctx.props().source),
            drawings: PhantomData,
        }
    }

    fn changed(&mut self, _: &Context<Self>, _: &HandoutProps) -> bool {
        false
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        ctx.link()
            .send_future(async { _ = yield_to_browser().await });
    }

    fn update(&mut self, ctx: &Context<Self>, (): ()) -> bool {
        self.job = match std::mem::replace(&mut self.job, Job::Done) {
            Job::Play(loader) => Job::play(loader, &mut script_slice()),
            Job::Draw(handout, drawn) => Job::copy_panel(handout, drawn),
            Job::Report(result) => {
                ctx.props().on_done.emit(result);
                return false;
            }
            Job::Done => return false,
        };
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        html! {
            <div class="image-source">
                if let Job::Draw(handout, drawn) = &self.job {
                    <div key={drawn.panels.len()}>
                        {view_themed(ctx.props().is_dark, D::panel(handout, &handout.panels[drawn.panels.len()]))}
                    </div>
                }
            </div>
        }
    }
}

/// Returns the response to a host page: see `embed/blocks/print/pictures.js`.
pub(super) fn to_json(drawn: &DrawnHandout) -> Value {
    let panels = drawn.panels.iter();
    let panels = panels.map(|(drawing, text)| scaled_image_svg(drawing, drawing.size.0, text));
    let fonts = embedded_fonts().map(|(family, data)| json!([family, data]));
    json!({ "panels": panels.collect::<Vec<_>>(), "conclusion": drawn.conclusion, "fonts": fonts })
}

/// Renders the panels for a printout of the app. Printing can't wait, so the scenario is played at once.
pub(super) fn view_printed<D: Drawings>(source: &ScenarioSource) -> Option<(String, Html)> {
    let Job::Play(loader) = Job::new(source) else {
        return None;
    };
    let Job::Draw(handout, _) = Job::play(loader, &mut || false) else {
        return None;
    };
    let panels = handout.panels.iter().map(|panel| {
        html! { <div class="printed-panel">{view_themed(false, D::panel(&handout, panel))}</div> }
    });
    let content = html! { <>{for panels}<p dir="auto">{&handout.conclusion}</p></> };
    Some((handout.title.clone(), content))
}
