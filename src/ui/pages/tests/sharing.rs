//! Tests of the *Share* dialog. The browser tests cover the saved files.

use super::*;
use crate::ui::player::Chunk;
use crate::ui::tools::image_export::{ImageKind, ImageView, Message as Image, StillFormat};
use crate::ui::tools::{log_editor, share};
use pulldown_cmark::{Event, Options, Parser, Tag};
use quorum_script::BlockView;
use quorum_sharing::image_export::animation::RangeHandle;
use quorum_view::scenarios::{CaptionedRun, opening_position};

impl Tab {
    fn finish_planning(&mut self) {
        while let Some((message @ Message::ImageExport(_), _)) = self.next_tool_work_message() {
            self.send(message);
        }
    }

    fn open_image_tab(&mut self) {
        self.press("share");
        self.send(Navigation::OpenView(ViewId::Image));
        self.finish_planning();
    }

    fn pressed_options(&self) -> Vec<String> {
        self.dom().texts(".image-options [aria-pressed=true]")
    }

    /// Presses *Copy Markdown*, and returns the alt text, the file and the link as a Markdown parser reads them.
    fn copy_markdown(&mut self) -> (String, String, String) {
        self.send(Image::CopyMarkdown);
        let markdown = self.dom().attribute("#image-markdown", "value").to_owned();
        let (mut alt, mut file, mut link) = (String::new(), String::new(), String::new());
        for event in Parser::new_ext(
            &markdown,
            Options::all() - Options::ENABLE_SMART_PUNCTUATION,
        ) {
            match event {
                Event::Start(Tag::Image { dest_url, .. }) => file += &dest_url,
                Event::Start(Tag::Link { dest_url, .. }) => link += &dest_url,
                Event::Text(text) => alt += &text,
                Event::Start(Tag::Paragraph) | Event::End(_) => {}
                other => panic!("{other:?} in {markdown}"),
            }
        }
        (alt, file, link)
    }
}

fn home_with_write(value: &str) -> Tab {
    let mut tab = Tab::open("");
    tab.advance(500_000);
    tab.write(value);
    tab
}

#[test]
fn every_screen_with_share_has_the_same_tabs_except_that_logs_have_no_code_block() {
    for url in [
        "",
        "?playground",
        "?playground&scenario=leader-crash",
        "?workbench",
        "?lesson=keys",
        "?logs",
    ] {
        let mut tab = Tab::open(url);
        let route = tab.route.id();
        tab.press("share");
        let is_offered = |name: &&str| url != "?logs" || *name != "Code block";
        let names = ["Link", "Image", "Code block", "Embed", "File"];
        assert_eq!(
            tab.dom().texts(".share [role=tab]"),
            names.into_iter().filter(is_offered).collect::<Vec<_>>()
        );
        let controls = [
            "#share-link",
            ".image-preview",
            "#code-block, .share-body [aria-busy]",
            "#embed-code",
            ".share [type=file]",
        ];
        for (view, control) in ViewId::SHARE_TABS.into_iter().zip(controls) {
            if url == "?logs" && view == ViewId::CodeBlock {
                continue;
            }
            tab.send(Navigation::OpenView(view));
            assert!(
                tab.dom().has(control) && tab.route.id() == route,
                "{url} {control}"
            );
        }
    }
}

#[test]
fn run_stands_still_while_the_dialog_is_open_and_is_left_as_it_was() {
    let mut tab = Tab::open("");
    tab.press("crash");
    let before = (
        tab.position(),
        tab.player.session.end(),
        tab.player.session.trace_hash(),
    );
    tab.open_image_tab();
    tab.frame_after(500_000);
    tab.send(Image::SetKind(ImageKind::Storyboard));
    assert_eq!(
        (
            tab.position(),
            tab.player.session.end(),
            tab.player.session.trace_hash()
        ),
        before
    );
    tab.send(Navigation::CloseView(ViewId::Image));
    tab.frame_after(500_000);
    assert!(tab.position() > before.0 && !tab.tools.image_export.is_prepared());
}

#[test]
fn link_is_copied_once_and_not_again_on_a_return_to_its_tab() {
    let mut tab = Tab::open("");
    tab.press("share");
    let link = tab.dom().attribute("#share-link", "value").to_owned();
    tab.send(share::Message::LinkCopied(link, true));
    tab.send(Navigation::OpenView(ViewId::Image));
    tab.send(Navigation::OpenView(ViewId::Share));
    assert_eq!(tab.text(".share [role=status]"), "Copied.");
}

#[test]
fn image_tab_opens_on_an_animation_with_the_ring_the_log_and_the_status_line() {
    let mut tab = home_with_write("ann");
    tab.open_image_tab();
    assert_eq!(tab.pressed_options(), ["Animation", "Ring", "Light"]);
    let dom = tab.dom();
    assert!(dom.has("#save-gif:not([disabled])") && !dom.has(".frame-caption"));
    assert_eq!(
        (
            dom.count(".image-frame .stage .disc"),
            dom.count(".image-frame .logrow")
        ),
        (5, 5)
    );
    assert!(dom.has_text(".image-frame .cell-value", "joe") && !dom.has(".image-frame .power"));
    assert_contains(&dom.text(".frame-status"), "is the leader");
    assert_contains(&dom.text(".image-note"), " seconds. A GIF plays");
    assert_eq!(dom.texts(".range-marks span"), ["write ann"]);
    tab.send(Image::SetView(ImageView::Single(BlockView::Logs)));
    assert!(
        !tab.dom().has(".image-frame .stage") && tab.dom().has(".image-frame .logs-legend text")
    );
}

#[test]
fn log_beside_the_ring_keeps_its_values_and_the_logs_view_names_entries_by_index() {
    let mut tab = Tab::open("");
    for value in ["a", "b", "c", "d", "e", "f"] {
        tab.write(value);
    }
    tab.send(Client::SetValue(A, "last".into()));
    tab.press("write-a");
    tab.advance(25_000);
    tab.open_image_tab();
    tab.send(Image::SetKind(ImageKind::Still));
    assert!(
        tab.dom().has_text(".image-frame .cell-value", "last")
            && !tab.dom().has(".image-frame .row-border")
    );
    assert!(!tab.text(".frame-status").contains("entry 9"));
    tab.send(Image::SetView(ImageView::Single(BlockView::Logs)));
    assert_contains(&tab.text(".frame-status"), "entry 9");
}

#[test]
fn view_on_screen_is_offered_as_an_animation_and_a_still() {
    for (name, title, drawing) in [
        ("states", "States", ".states"),
        ("sequence", "Sequence", ".sq-still"),
        ("quorum", "Quorum table", ".quorum-table"),
    ] {
        let mut tab = Tab::open(&format!("?workbench&view={name}&at=3"));
        tab.write("ann");
        tab.open_image_tab();
        for (kind, kind_name) in [
            (ImageKind::Animation, "Animation"),
            (ImageKind::Still, "Still"),
        ] {
            tab.send(Image::SetKind(kind));
            assert_eq!(tab.pressed_options(), [kind_name, title, "Light"]);
            assert!(tab.dom().has(&format!(".image-frame {drawing}")), "{name}");
        }
    }
}

#[test]
fn alt_text_of_a_still_has_the_facts_of_its_view() {
    let script = "start 3 members\nelect infra1\ncrash infra3\n# Write\nput a 1\nwait until answer";
    for (view, start, fact) in [
        (
            BlockView::States,
            "State diagram. Follower: infra2.",
            "infra1 leads.",
        ),
        (
            BlockView::Sequence,
            "Messages between",
            "infra1: 2 committed.",
        ),
        (
            BlockView::Quorum,
            "Quorum table. Members: 1.",
            "Fault tolerance: 1. This is the current size. Members: 4.",
        ),
    ] {
        let mut tab = Tab::open(&Location::of_script(script).to_url());
        tab.send(tools::scenario_bar::Message::Next);
        tab.advance(30_000_000);
        tab.open_image_tab();
        tab.send(Image::SetKind(ImageKind::Still));
        tab.send(Image::SetView(ImageView::Single(view)));
        for has_details in [true, false] {
            tab.send(Image::SetDetails(has_details));
            let (alt, ..) = tab.copy_markdown();
            let start = format!("Write. {start}");
            assert!(alt.starts_with(&start) && alt.contains(fact), "{alt}");
        }
    }
}

#[test]
fn still_of_the_sequence_diagram_has_the_range_that_the_user_chose() {
    let axis = |is_zoomed: bool| {
        let mut tab = Tab::open("?workbench&view=sequence&at=3");
        tab.write("ann");
        if is_zoomed {
            tab.send(crate::ui::components::chart::Gesture::FollowPlayhead);
        }
        tab.open_image_tab();
        tab.send(Image::SetKind(ImageKind::Still));
        tab.dom().texts(".image-frame .sq-time")
    };
    assert_ne!(axis(true), axis(false));
}

#[test]
fn run_without_actions_offers_a_still() {
    let mut tab = Tab::open("?view=logs");
    tab.open_image_tab();
    assert_eq!(tab.pressed_options(), ["Still", "Logs", "Light"]);
    assert_eq!(tab.dom().texts(".image-options [disabled]"), ["Animation"]);
    assert_contains(&tab.text(".image-options"), "nothing to animate");
}

#[test]
fn long_run_says_that_the_handles_have_its_last_sixty_seconds() {
    let mut tab = Tab::open("");
    for value in 0..12 {
        tab.write(&format!("v{value}"));
    }
    tab.open_image_tab();
    let handle = |tab: &Tab, id| tab.dom().attribute(id, "value").parse::<u32>().unwrap();
    let (from, to) = (handle(&tab, "#range-from"), handle(&tab, "#range-to"));
    assert_contains(
        &tab.text(".image-note"),
        "at most 60 seconds, so the handles cover the last 60",
    );
    assert!(from > 60 && to > 180, "{from} {to}");
    tab.send(Image::DragHandle(RangeHandle::Start, 90.0));
    assert!(tab.dom().has("#save-gif[disabled]"));
    tab.send(Image::ReleaseHandle);
    tab.finish_planning();
    assert_eq!(
        (handle(&tab, "#range-from"), handle(&tab, "#range-to")),
        (180, to)
    );
    assert_contains(&tab.text(".image-note"), "A GIF plays");
    tab.send(Image::DragHandle(RangeHandle::Start, 0.0));
    tab.send(Image::ReleaseHandle);
    tab.finish_planning();
    assert!(handle(&tab, "#range-from") == 0 && handle(&tab, "#range-to") < 150);
    assert_contains(&tab.text(".image-note"), "the other handle has moved");
}

#[test]
fn animation_has_the_captions_of_a_scenario_on_every_screen() {
    let mut block = Tab::open("?playground&scenario=figure-8");
    let mut workbench = Tab::open("?workbench");
    let scenario = quorum_script::SCENARIOS
        .iter()
        .find(|it| it.name == "figure-8");
    workbench.send(tools::scenarios::Message::Open(scenario.unwrap()));
    let mut editor = Tab::open("?logs");
    editor.send(log_editor::Message::Run(log_editor::RunKind::History));
    for (tab, first) in [
        (&mut block, "(a)"),
        (&mut workbench, "(a)"),
        (&mut editor, "Term 1"),
    ] {
        tab.open_image_tab();
        tab.send(Image::DragHandle(RangeHandle::Start, 0.0));
        tab.send(Image::ReleaseHandle);
        tab.finish_planning();
        assert_eq!(tab.pressed_options(), ["Animation", "Logs", "Light"]);
        assert_contains(&tab.text(".frame-caption"), first);
    }
    block.send(Navigation::CloseView(ViewId::Image));
    block.send(PlayerMessage::TogglePower(NodeId(2)));
    block.open_image_tab();
    assert!(
        !block.dom().has(".frame-caption"),
        "the captions don't describe the reader's run"
    );
}

#[test]
fn markdown_keeps_a_value_as_text_and_links_to_the_start_of_the_animation() {
    for value in ["](x)", "</text>", "*a*_b_`", "&amp;\\|$", "![~~^"] {
        let mut tab = Tab::open("");
        tab.advance(500_000);
        let start = tab.position();
        tab.write(value);
        tab.press("play");
        tab.open_image_tab();
        let (alt, file, link) = tab.copy_markdown();
        assert_eq!(alt, tab.dom().attribute(".image-preview", "aria-label"));
        assert!(
            alt.contains(value.trim_end_matches("\\|$"))
                && file.starts_with("quorum-")
                && file.ends_with(".gif"),
            "{alt} {file}"
        );
        let reader = Tab::open(&link);
        assert_eq!(
            (reader.route.id(), reader.position()),
            (RouteId::Home, start)
        );
        assert!(reader.player.playback.is_playing && reader.player.session.next_action().is_some());
    }
}

#[test]
fn markdown_of_a_still_names_the_saved_file_and_links_to_its_moment_and_view() {
    let mut tab = home_with_write("ann");
    tab.open_image_tab();
    tab.send(Image::SetKind(ImageKind::Still));
    tab.send(Image::SetView(ImageView::Single(BlockView::Logs)));
    assert!(tab.copy_markdown().1.ends_with(".png"));
    tab.send(Image::Saved(StillFormat::Svg));
    assert!(!tab.dom().has("#image-markdown"));
    let (_, file, link) = tab.copy_markdown();
    let reader = Tab::open(&link);
    assert!(
        file.ends_with(".svg")
            && reader.position() == tab.position()
            && reader.dom().has(".logs-view")
    );
}

#[test]
fn open_quiz_offers_only_a_still_without_the_status_line() {
    let mut tab = Tab::open("?lesson=split-network&step=2");
    tab.open_image_tab();
    assert_eq!(
        tab.dom().texts(".image-options [disabled]"),
        ["Animation", "Storyboard"]
    );
    assert!(tab.dom().has(".image-drawing .stage") && !tab.dom().has(".frame-status"));
    let has_count = !tab.player.frame().replication.quorum_meters.is_empty();
    assert!(has_count && !tab.dom().has(".image-drawing .meter"));
    let (alt, _, link) = tab.copy_markdown();
    assert!(
        alt == "An etcd cluster" && link.ends_with("?lesson=split-network&step=2"),
        "{alt} {link}"
    );
}

#[test]
fn still_has_the_highlights_of_a_lesson_and_an_animation_has_none() {
    let mut tab = Tab::open("?lesson=leader-crashes&step=3");
    let count = |tab: &Tab, within: &str| {
        tab.dom()
            .count(&format!("{within} .stage .member .spoken-ring"))
    };
    let highlighted = count(&tab, ".page");
    tab.open_image_tab();
    assert_eq!(count(&tab, ".image-frame"), 0);
    tab.send(Image::SetKind(ImageKind::Still));
    assert!(highlighted > 0 && count(&tab, ".image-frame") == highlighted);
}

#[test]
fn printout_follows_the_image_tab() {
    let mut tab = home_with_write("ann");
    tab.open_image_tab();
    tab.send(Image::SetKind(ImageKind::Storyboard));
    tab.send(Image::SetPanelCaption(3, "Mine".into()));
    tab.send(layout::Message::Print);
    assert_eq!(tab.dom().count(".printout .figures figure"), 4);
    assert!(tab.dom().has_text(".printout figcaption", "Mine"));
    assert_contains(&tab.dom().texts(".printout figcaption")[1], "ann");
    tab.send(Image::SetKind(ImageKind::Still));
    tab.send(Image::SetView(ImageView::Single(BlockView::Logs)));
    tab.send(layout::Message::Print);
    assert!(tab.dom().has(".printout .across .logs-view") && !tab.dom().has(".printout .stage"));
}

#[test]
fn edited_caption_is_kept_while_its_panel_shows_the_same_moment() {
    let mut tab = home_with_write("ann");
    tab.open_image_tab();
    tab.send(Image::SetKind(ImageKind::Storyboard));
    for panel in [0, 3] {
        tab.send(Image::SetPanelCaption(panel, "Mine".into()));
    }
    tab.send(Image::DragHandle(RangeHandle::End, 30.0));
    tab.send(Image::ReleaseHandle);
    tab.send(layout::Message::Print);
    let captions = tab.dom().texts(".printout figcaption");
    assert!(
        captions[0].ends_with("Mine") && !captions[3].ends_with("Mine"),
        "{captions:?}"
    );
}

#[test]
fn export_chunk_loads_with_the_dialog_and_the_link_does_not_wait_for_it() {
    let mut tab = home_with_write("ann");
    Chunk::unload_all();
    futures::executor::block_on(Chunk::Workbench.load());
    assert!(!chunks_to_load(&tab).contains(&Chunk::Export));
    tab.press("share");
    assert!(tab.dom().has("#share-link") && chunks_to_load(&tab) == [Chunk::Export]);
    tab.send(Navigation::OpenView(ViewId::Image));
    assert_contains(&tab.text(".share .chunk-place"), "Loading");
    futures::executor::block_on(Chunk::Export.load());
    tab.on_chunk_settled(Chunk::Export);
    tab.finish_planning();
    assert!(tab.dom().has("#save-gif:not([disabled])"));
}

#[test]
fn every_image_of_every_built_in_scenario_renders() {
    for scenario in quorum_script::SCENARIOS.iter() {
        let mut tab = Tab::open("?workbench");
        tab.send(tools::scenarios::Message::Open(scenario));
        tab.open_image_tab();
        for kind in [ImageKind::Still, ImageKind::Storyboard] {
            for view in [BlockView::Logs, BlockView::Ring] {
                tab.send(Image::SetView(ImageView::Single(view)));
                assert!(tab.dom().has(".image-drawing svg"), "{}", scenario.name);
            }
            assert_eq!(tab.dom().count(".image-drawing .stage"), 1);
            tab.send(Image::SetKind(kind));
        }
        tab.send(layout::Message::Print);
        let outline = CaptionedRun::built_in(scenario.name)
            .unwrap()
            .captioned_timeline;
        // A scenario that opens at its end has no steps, and so the four panels of any other run.
        let expected = if opening_position(scenario) == outline.timeline.end {
            [0, 4]
        } else {
            [outline.step_count(), 0]
        };
        let panels = [".printout .handout-panel", ".printout .figures figure"];
        assert_eq!(
            panels.map(|it| tab.dom().count(it)),
            expected,
            "{}",
            scenario.name
        );
    }
}

fn printed_sheet(url: &str) -> dom::Dom {
    let mut tab = Tab::open(url);
    tab.set_printing(true);
    tab.dom()
}

#[test]
fn logs_with_hidden_answers_print_as_an_exam_question() {
    for logs in ["1,2,4/1,2/1,2/1/1,3", "1,2/2,2/1"] {
        let dom = printed_sheet(&format!("?logs={logs}&answers=hidden"));
        let terms: String = logs.matches(char::is_numeric).collect();
        assert_eq!(dom.texts(".printout .sheet-entry text").concat(), terms);
        assert_eq!(dom.count(".printout .sheet-question"), 3);
        assert_eq!(
            dom.count(".printout .sheet-box text"),
            terms.len(),
            "all other boxes are empty"
        );
        let text = dom.text(".printout");
        assert!(
            !dom.has(".printout .offending")
                && !["Show answer", "Term 1", "Log Matching"]
                    .iter()
                    .any(|it| text.contains(it)),
            "{text}"
        );
    }
}

#[test]
fn logs_with_answers_print_as_the_answer_key() {
    let dom = printed_sheet("?logs=1,2,4/1,2/1,2/1/1,3");
    let boxes = |section: usize| {
        dom.texts(&format!(
            ".printout section:nth-child({section}) .sheet-box text"
        ))
    };
    assert_contains(&dom.texts(".printout section")[1], "✓YesNoTerm 1: ");
    assert_eq!(boxes(3), ["durable", "undecided", "undecided", "undecided"]);
    let votes = "✓✓✓✓✓Yes: 5 of 5✕✓✓✓✕Yes: 3 of 5✕✓✓✓✕Yes: 3 of 5✕✕✕✓✕No: 1 of 5✕✓✓✓✓Yes: 4 of 5";
    assert_eq!(boxes(4).concat(), votes);

    let dom = printed_sheet("?logs=1,2/2,2/1");
    assert_contains(&dom.text(".printout"), "Yes✓NoLog Matching");
    assert!(dom.has(".printout .offending") && dom.count(".printout .sheet-question") == 1);
}

#[test]
fn sheet_has_the_typed_names_and_indexes_and_the_verdicts_condition() {
    let logs = "?logs=index:7,8/leader:1,2/a:1,2/S0:1,3";
    let exam = printed_sheet(&format!("{logs}&answers=hidden"));
    assert_eq!(
        exam.texts(".printout .sheet-name"),
        ["leader", "(a)", "S0"].repeat(2)
    );
    assert_eq!(exam.texts(".printout .sheet-entry text").concat(), "121213");
    assert_eq!(
        exam.texts(".printout .sheet-small"),
        ["index 7, term 1", "index 8, term 2", "index 8, term 3"]
    );
    assert_contains(&exam.text(".printout"), "before index 7");
    let columns = |dom: &dom::Dom| {
        dom.count(".printout section:nth-child(3) svg:nth-of-type(3) .sheet-small")
    };
    let wide = printed_sheet("?logs=index:1000,1001/1,2/1,2/1,3");
    assert_eq!([&exam, &wide].map(columns), [3, 2]);
    assert!(!exam.text(".printout").contains("term 4"));
    assert_contains(
        &printed_sheet(logs).text(".printout"),
        "only after an election in term 4",
    );
}

#[test]
fn logs_are_linked_and_embedded_with_the_choice_to_hide_the_answers() {
    let mut tab = Tab::open("?logs=1,2/1/1,3");
    tab.press("share");
    let with_answers = tab.dom().attribute("#share-link", "value").to_owned();
    tab.send(share::Message::LinkCopied(with_answers, true));
    tab.send(log_editor::Message::ToggleHideAnswers);
    assert_eq!(
        tab.text(".share [role=status]"),
        "",
        "the clipboard has the old link"
    );
    let link = tab.dom().attribute("#share-link", "value").to_owned();
    tab.send(Navigation::OpenView(ViewId::Embed));
    let embedded = tab.dom().attribute(".share iframe", "src").to_owned();
    tab.send(tools::embed::Message::SetFormat(
        quorum_sharing::embed::EmbedFormat::Element,
    ));
    let element = tab.text("#embed-code");
    assert!(
        element.contains(r#"answers="hidden""#) && !element.contains("recording"),
        "{element}"
    );
    tab.send(Navigation::OpenView(ViewId::Image));
    let (alt, file, linked) = tab.copy_markdown();
    assert!(
        alt.ends_with("S1: 1 2; S2: 1; S3: 1 3") && file == "quorum-logs.png",
        "{alt} {file}"
    );
    let markdown = tab.dom().attribute("#image-markdown", "value").to_owned();
    tab.send(Image::MarkdownCopied(markdown, true));
    assert_eq!(tab.text(".image-markdown b"), "Copied.");
    tab.send(log_editor::Message::ToggleHideAnswers);
    assert_eq!(tab.text(".image-markdown b"), "");
    for url in [link, embedded, linked] {
        let reader = Tab::open(&url);
        assert_eq!(reader.text("#given-text"), tab.text("#given-text"));
        assert_contains(&reader.text("#given-verdict"), "Show answer");
    }
    tab.send(log_editor::Message::SetText("1 two".into()));
    assert_contains(&tab.text(".share [role=alert]"), "correct them first");
}

#[test]
fn images_of_a_block_have_its_title_and_captions_until_the_user_acts() {
    let script = "# Fail/over!\nstart 3 members\nelect infra1\n# It fails\ncrash infra1\nelect infra2\n# The end.";
    let mut tab = Tab::open(&Location::of_script(script).to_url());
    tab.open_image_tab();
    let (alt, file, link) = tab.copy_markdown();
    assert_eq!(
        (&*alt, &*file),
        ("Fail/over! It fails. The end.", "fail-over.gif")
    );
    assert_eq!(Location::parse(&link, false), Location::of_script(script));
    assert_eq!(tab.text(".frame-title"), "Fail/over!");
    tab.send(Image::SetKind(ImageKind::Still));
    let (alt, file, _) = tab.copy_markdown();
    assert!(
        alt.starts_with("Fail/over! It fails. An etcd cluster"),
        "{alt}"
    );
    assert_eq!(
        (&*file, &*tab.text(".frame-title")),
        ("fail-over.png", "Fail/over!")
    );

    tab.send(Navigation::CloseView(ViewId::Share));
    tab.write("ann");
    tab.open_image_tab();
    assert!(tab.copy_markdown().1.starts_with("quorum-") && !tab.dom().has(".frame-title"));
}

#[test]
fn log_takes_room_only_if_the_image_has_an_entry() {
    let has_log = |last: &str, kind: ImageKind| {
        let script = format!("start 3 members with paper\n# Vote.\nelect S1\n{last}");
        let mut tab = Tab::open(&Location::of_script(&script).to_url());
        tab.open_image_tab();
        tab.send(Image::SetKind(kind));
        tab.dom().has(".image-frame .logs-view")
    };
    assert!(!has_log("", ImageKind::Animation));
    assert!(has_log("put x 1", ImageKind::Animation));
    assert!(!has_log("put x 1", ImageKind::Still));
}
