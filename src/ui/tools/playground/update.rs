//! Handles the playground's messages, and reacts to the user's actions from any source.

use super::{Message, Notice, State};
use crate::ui::player::{Effect, PlaybackHold, Player, ViewId};
use quorum_cluster::{Action, EtcdVersion};
use quorum_view::narrator::Outlook;
use quorum_view::playground::{self, CLUSTER_SIZES, CrashButton, TOUR_CLUSTER_SIZE};
use quorum_words::tr;

impl State {
    /// Reacts to an action since the last call, and returns whether there was one. A pause lasts, but a hold ends,
    /// unless the guided tour now waits for a write.
    pub(crate) fn after_update(&mut self, player: &mut Player) -> bool {
        (self.clients_revision, self.error_age_us) = (None, 0);
        let (session, playback) = (&player.session, &mut player.playback);
        let edit = (session.current_branch(), session.edits());
        let before = self.last_edit.replace(edit).filter(|it| *it != edit);
        if let Some((branch, _)) = before {
            let waits = self
                .tour
                .as_ref()
                .is_some_and(|it| it.awaits_write(session));
            playback.hold = if waits {
                PlaybackHold::ForUser
            } else {
                PlaybackHold::None
            };
            self.awaits_play = true;
            self.notice =
                Notice::after_action(self.notice, session, branch, !self.has_shown_partition_hint);
            self.has_shown_partition_hint |= self.notice == Some(Notice::PartitionHint);
        }
        self.awaits_play &= !playback.is_playing;
        self.notice
            .take_if(|it| it.is_about_step() && playback.is_playing);
        before.is_some()
    }

    pub(super) fn handle(&mut self, message: Message, player: &mut Player) -> Result<(), String> {
        let members = player.session.options().members;
        self.notice.take_if(|it| it.is_about_step());
        match message {
            Message::CrashOrRestart => crash_or_restart(player)?,
            Message::Reset => {
                let with_tour = self.tour.as_ref().is_some_and(|tour| !tour.is_finished());
                self.start_new_cluster(members, with_tour, player);
            }
            Message::GrowOrShrinkCluster(grows) => {
                self.handle(
                    Message::StartCluster(if grows { members + 1 } else { members - 1 }),
                    player,
                )?;
            }
            Message::ToggleQuorumTable => {
                self.shows_quorum_table = !self.shows_quorum_table;
                player.emit(Effect::Focus("#quorum-table, [data-press=quorum-table]"));
            }
            Message::StartCluster(members) => {
                if !CLUSTER_SIZES.contains(&members) {
                    return Err(tr!("playground.size-limit").to_owned());
                }
                self.start_new_cluster(members, false, player);
            }
            Message::RestartTour => {
                player.playback.is_playing = true;
                self.start_new_cluster(TOUR_CLUSTER_SIZE, true, player);
                player.emit(Effect::Focus("[data-press=write-a]"));
            }
            Message::PlayOrPause => player.toggle_playback(),
            Message::Seek(time) => {
                player.seek_time(time);
                player.playback.hold = PlaybackHold::None;
            }
            Message::Undo => self.undo(player),
            Message::DismissNotice => self.notice = None,
        }
        Ok(())
    }

    /// Pauses at the next or the previous sentence. It has no message of this tool, so that its code can load later.
    pub(crate) fn step(&mut self, forward: bool, player: &mut Player) {
        self.notice.take_if(|it| it.is_about_step());
        if !player.step_status_line(forward)
            && !matches!(self.notice, Some(Notice::ActionsReplaced { .. }))
        {
            self.notice = Some(if forward {
                Notice::NoNextStep(Outlook::new(&player.session))
            } else {
                Notice::NoPreviousStep
            });
        }
    }

    fn undo(&mut self, player: &mut Player) {
        if let Some(Notice::ActionsReplaced { branch, at, .. }) = self.notice.take() {
            player.switch_branch(branch);
            player.seek_position(at);
            self.last_edit = Some((branch, player.session.edits()));
            player.emit(Effect::Focus("[data-press=play]"));
        }
    }

    fn start_new_cluster(&mut self, members: usize, with_tour: bool, player: &mut Player) {
        let initial = self.initial_session.as_deref();
        let initial = initial.filter(|s| s.options().members == members).cloned();
        let session = initial.unwrap_or_else(|| {
            if player.session.world().uses_paper_preset() && !with_tour {
                playground::new_paper_cluster(members)
            } else {
                playground::new_cluster(members, EtcdVersion::LATEST)
            }
        });
        player.emit(Effect::RestartCluster {
            session: Box::new(session),
            with_tour,
            experiment: None,
        });
    }
}

fn crash_or_restart(player: &mut Player) -> Result<(), String> {
    let down = playground::crashed_members(player.session.world());
    let actions = match playground::crash_button(&player.session) {
        _ if down.len() > 1 => down
            .into_iter()
            .map(|member| Action::Restart { member })
            .collect(),
        CrashButton::Crash(member) => vec![Action::Crash { member }],
        CrashButton::Restart(member) => vec![Action::Restart { member }],
        _ => return Err(tr!("playground.no-leader").to_owned()),
    };
    for action in actions {
        player.try_action(action, ViewId::Stage);
    }
    Ok(())
}
