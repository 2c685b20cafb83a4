//! Describes an exported image for readers who can't see it.

use super::animation::Clip;
use super::storyboard::caption;
use crate::scenes::frame_builder::frame;
use quorum_timeline::Session;
use quorum_words::tr;

/// The number of actions that the description of an animation lists before its outcome.
const MAX_ACTIONS: usize = 6;

/// Describes the cluster at the playhead.
pub fn still_alt_text(session: &Session) -> String {
    let subject = tr!("image.alt.still", members = cluster_size(session));
    format!("{subject} {}", caption(session))
}

/// Describes an animation by its last actions and its last sentence.
pub fn animation_alt_text(clip: &Clip) -> String {
    let mut session = clip.session().clone();
    let (Some(first), Some(last)) = (clip.frames().first(), clip.frames().last()) else {
        return still_alt_text(&session);
    };
    session.seek_position(last.position);
    let end = frame(&session);
    let actions = session
        .past_actions()
        .take_while(|it| it.step > first.position.step);
    let actions = actions.filter(|it| !it.action.is_setup()).take(MAX_ACTIONS);
    let mut sentences: Vec<String> = actions
        .map(|it| end.names.action_sentence(&it.action) + ".")
        .collect();
    sentences.push(tr!("image.alt.animation", members = cluster_size(&session)));
    sentences.reverse();
    sentences.push(end.names.plain_text(&end.sentence));
    sentences.dedup();
    sentences.join(" ")
}

fn cluster_size(session: &Session) -> String {
    match session.world().visible_members().count() {
        1 => tr!("playground.one-member").to_owned(),
        n => tr!("playground.members", n = n),
    }
}
