//! Tests of *Add member* and *Remove member*.

use super::lesson::lesson_page;
use super::*;
use crate::ui::player::{Permission, Permissions};
use console::Message::{AddMember, CancelMembershipChange, RemoveMember};
use quorum_cluster::{Action, MAX_MEMBERS, member_id};
use quorum_view::settings::set_up_by_kubeadm;

const WAIT: &str = "[data-testid=membership-wait]";

fn session_with_etcd_timers(members: usize) -> Session {
    let mut options = WorldOptions::with_members(members);
    options.raft.heartbeat_interval = 100;
    (
        options.raft.election_timeout,
        options.raft.election_timeout_max,
    ) = (1_000, 2_000);
    Session::new(options, 7).unwrap()
}

/// Returns a workbench whose cluster has run for `seconds`. It is healthy after five.
fn page_after(members: usize, seconds: u64) -> Page {
    let mut page = Page::new(session_with_etcd_timers(members));
    page.advance(seconds * 1_000_000);
    page
}

impl Page {
    /// Advances the simulation in frames of 100 ms.
    fn play_tenths(&mut self, tenths: u64) {
        (0..tenths).for_each(|_| self.advance(100_000));
    }

    fn console_output(&self) -> String {
        let blocks = self.tools.console.screen.visible.iter();
        blocks
            .map(|it| it.text.trim_end().to_owned() + "\n")
            .collect()
    }

    fn attempts(&self) -> usize {
        self.console_output().matches("$ etcdctl member").count()
    }

    /// Returns the numbers of voters and of running members.
    fn size(&self) -> (usize, usize) {
        let world = self.player.session.world();
        let running = world.members().filter(|it| it.server().is_some());
        (world.conf_state().members().len(), running.count())
    }

    fn inject(&mut self, action: Action) {
        self.player.session.act(action).unwrap();
        self.refresh();
    }

    /// Crashes a member other than the leader and the first, and returns it.
    fn crash_follower(&mut self) -> NodeId {
        let member = NodeId(if self.leader_id() == NodeId(2) { 3 } else { 2 });
        self.inject(Action::Crash { member });
        member
    }
}

#[test]
fn add_member_waits_out_unhealthy_cluster_and_starts_the_member() {
    let mut page = page_after(3, 3);
    assert_eq!(page.text(".topbar .add-member"), "Add member");
    page.send(AddMember);
    assert_eq!(page.focus_selector(), Some(".screen"));
    page.play_tenths(2);
    let screen = page.text(".screen");
    assert_contains(
        &screen,
        "infra1 $ etcdctl member add infra4 --peer-urls=http://127.0.0.1:42380",
    );
    assert_contains(&screen, "Error: etcdserver: unhealthy cluster");
    assert_contains(
        &screen,
        "infra1 has been connected to infra2, infra3 for only 3.0 s",
    );
    assert_contains(&page.text(WAIT), "Retrying in 2 s");
    page.play_tenths(40);
    let screen = page.text(".screen");
    assert_contains(&screen, "ETCD_NAME=\"infra4\"");
    assert_contains(&screen, "Started infra4");
    assert_eq!((page.size(), page.attempts()), ((4, 4), 2));
    assert!(!page.dom().has(WAIT));

    let session = &page.player.session;
    let mut replayed = session.recording().replay().unwrap();
    replayed.go_live();
    assert_eq!(replayed.trace_hash(), session.trace_hash());
}

#[test]
fn add_member_works_before_the_first_election_and_on_a_single_member() {
    for members in [1, 5] {
        let mut page = page_after(members, 0);
        page.send(AddMember);
        page.play_tenths(90);
        assert_eq!(
            page.size(),
            (members + 1, members + 1),
            "{}",
            page.console_output()
        );
    }
}

#[test]
fn automatic_speed_plays_the_wait_in_real_time() {
    let mut page = page_after(3, 3);
    page.send(PlayerMessage::SetSpeed(None));
    page.send(AddMember);
    page.play_tenths(2);
    (0..150).for_each(|_| page.frame_after(20_000));
    assert_eq!(page.attempts(), 2, "at {}", page.player.session.now());
}

#[test]
fn second_press_adds_no_second_member() {
    let mut page = page_after(3, 3);
    for _ in 0..3 {
        page.send(AddMember);
        page.send(AddMember);
        page.play_tenths(2);
    }
    page.play_tenths(90);
    assert_eq!((page.size(), page.attempts()), ((4, 4), 2));
}

#[test]
fn paused_wait_offers_play() {
    let mut page = page_after(3, 3);
    page.send(AddMember);
    page.play_tenths(2);
    page.press_keys(&[" "]);
    assert_contains(&page.text("[data-testid=stands]"), "Simulation paused");
}

#[test]
fn add_member_waits_for_a_crashed_member_without_retrying() {
    let mut page = page_after(3, 6);
    let member = page.crash_follower();
    page.send(AddMember);
    page.play_tenths(70);
    assert_contains(
        &page.text(WAIT),
        &format!("infra{member} is down. etcd rejects the change for as long"),
    );
    assert_eq!(page.attempts(), 1);
    page.inject(Action::Restart { member });
    assert_contains(&page.text(WAIT), "Retrying in 5 s");
    page.play_tenths(60);
    assert_eq!(page.size(), (4, 4));
}

#[test]
fn slow_members_get_at_most_one_attempt_per_second() {
    let mut page = page_after(2, 6);
    let member = NodeId(2);
    page.inject(Action::Crash { member });
    page.send(AddMember);
    page.play_tenths(2);
    page.inject(Action::Restart { member });
    for member in [1, 2].map(NodeId) {
        page.inject(Action::SlowDown {
            member,
            delay_us: 1_000,
        });
    }
    page.play_tenths(80);
    assert!(
        (2..=5).contains(&page.attempts()),
        "{}",
        page.console_output()
    );
}

#[test]
fn cancel_and_ctrl_c_end_the_wait() {
    for message in [CancelMembershipChange, console::Message::Interrupt] {
        let mut page = page_after(3, 3);
        page.send(AddMember);
        page.play_tenths(2);
        page.send(message);
        page.play_tenths(40);
        assert_contains(
            &page.console_output(),
            "Cancelled. The membership is unchanged.",
        );
        assert_eq!((page.size(), page.attempts()), ((3, 3), 1));
    }
}

#[test]
fn removing_the_crashed_member_replaces_the_waiting_addition() {
    let mut page = page_after(3, 6);
    let member = page.crash_follower();
    page.send(AddMember);
    page.send(RemoveMember(member));
    assert_contains(
        &page.console_output(),
        "Another membership change is in progress",
    );
    page.play_tenths(2);
    page.send(RemoveMember(member));
    page.play_tenths(10);
    assert_contains(&page.console_output(), "its process is not running");
    assert_eq!(page.size(), (2, 2));
    page.send(AddMember);
    page.play_tenths(10);
    assert_contains(&page.console_output(), "Started infra4");
}

#[test]
fn remove_member_is_on_the_card_and_in_the_inspector() {
    let mut page = page_after(3, 6);
    page.click_members(&[2]);
    assert_eq!(page.text(".detail-card .remove-member"), "Remove member");
    page.send(Navigation::OpenView(ViewId::Selected));
    assert!(page.dom().has(".inspector .remove-member"));
    page.player.permissions = Permissions::only(vec![Permission::Crash]);
    page.refresh();
    assert!(!page.dom().has(".remove-member, .add-member"));
    page.send(RemoveMember(NodeId(2)));
    assert_eq!(page.attempts(), 0);
}

#[test]
fn any_member_can_be_removed_including_the_leader_and_the_endpoint() {
    for (members, removed) in [(2, 1), (2, 2), (3, 1), (3, 2), (3, 3)] {
        let (mut page, member) = (page_after(members, 3), NodeId(removed));
        page.send(RemoveMember(member));
        page.play_tenths(100);
        let output = page.console_output();
        assert_contains(
            &output,
            &format!("$ etcdctl member remove {:x}", member_id(member)),
        );
        assert_contains(&output, "unhealthy cluster");
        assert_contains(&output, "removed from cluster");
        assert_eq!(page.size(), (members - 1, members - 1), "{output}");
        assert!(page.player.session.world().is_write_available(), "{output}");
    }
}

#[test]
fn removed_member_is_stopped_even_if_it_never_learns_of_its_removal() {
    let member = NodeId(1);
    for fault in [
        Action::Partition {
            groups: vec![vec![member]],
        },
        Action::Pause { member },
    ] {
        let mut page = page_after(3, 6);
        page.inject(fault);
        page.play_tenths(40);
        page.send(RemoveMember(member));
        page.play_tenths(80);
        assert_contains(&page.console_output(), "Stopping the process of infra1");
        assert_eq!(page.size(), (2, 2));
    }
}

#[test]
fn impossible_changes_end_with_the_reason() {
    let mut page = page_after(1, 6);
    page.send(RemoveMember(NodeId(1)));
    page.play_tenths(5);
    assert_contains(&page.console_output(), "needs at least one voter");
    page.inject(Action::Crash { member: NodeId(1) });
    page.send(AddMember);
    assert_contains(&page.console_output(), "No member is running");

    let mut page = page_after(MAX_MEMBERS, 0);
    page.send(AddMember);
    assert_contains(&page.console_output(), "at most 25 members");

    let mut page = page_after(3, 6);
    for member in [2, 3].map(NodeId) {
        page.inject(Action::Crash { member });
    }
    page.send(RemoveMember(NodeId(2)));
    page.play_tenths(80);
    assert_contains(&page.console_output(), "needs a leader with a quorum");
    assert!(!page.dom().has(WAIT));
}

#[test]
fn rewinding_suspends_the_wait_and_a_new_branch_ends_it() {
    let mut page = page_after(3, 3);
    page.send(AddMember);
    page.play_tenths(5);
    let waiting = page.position();
    page.play_tenths(5);
    page.player.session.seek_position(waiting);
    page.refresh();
    assert!(!page.dom().has(WAIT));
    page.player.session.go_live();
    page.refresh();
    assert!(page.dom().has(WAIT));
    page.player.session.seek_position(waiting);
    page.send(Client::Send(A, ClientCommand::Write));
    page.play_tenths(40);
    assert_contains(&page.console_output(), "Cancelled");
    assert_eq!(page.size(), (3, 3));

    page.player.session.seek_position(waiting);
    page.send(AddMember);
    page.play_tenths(40);
    assert_eq!(page.size(), (4, 4), "a press in the past starts a branch");
}

#[test]
fn new_cluster_ends_the_wait() {
    let mut page = page_after(3, 3);
    page.send(AddMember);
    page.play_tenths(2);
    page.send(toggle(ViewId::Settings));
    page.send(settings::Message::Start);
    page.play_tenths(70);
    assert_eq!((page.size(), page.attempts()), ((3, 3), 0));
}

#[test]
fn change_waits_for_the_running_command_and_ignores_the_users_variables() {
    let mut page = page_after(3, 6);
    page.run_command("export ETCDCTL_ENDPOINTS=127.0.0.1:1; sleep 1");
    page.send(AddMember);
    assert_contains(&page.text(WAIT), "Waiting for the running command");
    page.play_tenths(20);
    assert_eq!(page.size(), (4, 4));
}

#[test]
fn kubeadm_cluster_gets_certificates_and_a_member_with_tls() {
    for members in [1, 3] {
        let mut session = session_with_etcd_timers(members);
        set_up_by_kubeadm(&mut session).unwrap();
        let mut page = Page::new(session);
        page.send(AddMember);
        page.play_tenths(120);
        let (output, machine) = (page.console_output(), NodeId(members as u64 + 1));
        assert_contains(
            &output,
            &format!("member add cp{machine} --peer-urls=https://"),
        );
        let new = page
            .player
            .session
            .world()
            .member_on_machine(machine)
            .expect(&output);
        assert!(
            new.uses_tls() && new.server().expect(&output).is_serving(),
            "{output}"
        );
        assert_eq!(page.size(), (members + 1, members + 1));
        page.send(RemoveMember(new.id()));
        page.play_tenths(100);
        assert_eq!(page.size(), (members, members), "{}", page.console_output());
    }
}

#[test]
fn change_that_needs_a_password_ends_with_etcds_error() {
    let mut page = page_after(3, 6);
    page.run_command("etcdctl user add root:secret; etcdctl auth enable");
    page.play_tenths(20);
    page.send(AddMember);
    page.play_tenths(20);
    let output = page.console_output();
    assert_contains(&output, "Authentication Enabled");
    assert_contains(&output, "user name is empty");
    assert_eq!((page.size(), page.attempts()), ((3, 3), 1));
    assert!(!page.dom().has(WAIT));
}

#[test]
fn add_member_works_in_the_workbench_of_a_lesson() {
    let mut page = lesson_page("any-member");
    page.send(layout::Message::SetLessonOnly(false));
    let (voters, _) = page.size();
    page.send(AddMember);
    page.play_tenths(90);
    assert_eq!(page.size().0, voters + 1, "{}", page.console_output());
}

#[test]
fn why_gives_the_same_reason_for_the_button_and_for_a_typed_command() {
    for is_typed in [false, true] {
        let mut page = page_after(3, 3);
        if is_typed {
            page.run_command("etcdctl member add infra4 --peer-urls=http://127.0.0.1:42380");
        } else {
            page.send(AddMember);
        }
        page.play_tenths(2);
        page.send(Navigation::Explain(Some(Topic::Operation(OperationId(1)))));
        let why = page.text(".inspector-body");
        assert_contains(&why, "connected to infra2, infra3 for only 3.0 s");
        assert!(!why.contains("majority"), "{why}");
    }
}

#[test]
fn table_keeps_its_text_and_has_an_element_per_cell() {
    let mut page = page_after(3, 3);
    page.send(Navigation::OpenView(ViewId::Console));
    page.run_command("etcdctl endpoint status -w table");
    page.play_tenths(2);
    let dom = page.dom();
    let text: String = dom.find(".table").text().collect();
    assert_contains(&page.console_output(), &text);
    assert!(
        dom.texts(".table span span")
            .contains(&"| IS LEADER".to_owned())
    );
}
