//! *Download with images*: the component that has each block of a file drawn, and saves the images and the Markdown as a zip.
//!
//! Each image goes into the browser's part of the zip before the next block starts, so the app holds one at a time.

use crate::ui::browser::{PendingDownload, read_bytes, unix_time_us};
use quorum_lessons::ZipWriter;
use quorum_sharing::notes::{BlockImage, DrawnImage, ImageFormat, NotesFile};
use quorum_view::scenarios::BlockReview;
use quorum_words::tr;
use std::rc::Rc;
use web_sys::File;
use yew::prelude::*;

/// Renders the component that draws a script, and reports its progress from 0 to 1 and then its image.
pub(crate) type BlockDrawerView =
    fn(&str, ImageFormat, Callback<f64>, Callback<Result<DrawnImage, String>>) -> Html;

#[derive(Properties)]
pub(crate) struct DownloadProps {
    pub file: Rc<NotesFile>,
    pub source: Option<File>,
    /// The reviews of all blocks, once they have been played.
    pub reviews: Option<Rc<Vec<BlockReview>>>,
    pub draw: BlockDrawerView,
}

impl PartialEq for DownloadProps {
    fn eq(&self, other: &DownloadProps) -> bool {
        Rc::ptr_eq(&self.file, &other.file) && self.reviews.is_some() == other.reviews.is_some()
    }
}

pub(crate) enum DownloadMessage {
    SetFormat(ImageFormat),
    StartOrCancel,
    Progress(f64),
    Drawn(Result<DrawnImage, String>),
    /// Reports whether the file on disk is still the one that was opened. `is_final` is whether all images were drawn before.
    ComparedWithDisk {
        is_unchanged: bool,
        is_final: bool,
    },
}

struct Export {
    zip: ZipWriter<PendingDownload>,
    /// The result of [`NotesFile::image_paths`].
    paths: Vec<Option<String>>,
    /// The images of the blocks that are done.
    images: Vec<Option<BlockImage>>,
    /// The share of the next block that is done.
    progress: f64,
}

pub(crate) struct Download {
    format: ImageFormat,
    export: Option<Export>,
    /// The result of the last export.
    status: String,
    /// The sentences about the blocks that didn't get the requested image.
    notices: Vec<String>,
}

impl Component for Download {
    type Message = DownloadMessage;
    type Properties = DownloadProps;

    fn create(ctx: &Context<Self>) -> Self {
        Download {
            format: ctx.props().file.earlier_format().unwrap_or_default(),
            export: None,
            status: String::new(),
            notices: Vec::new(),
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &DownloadProps) -> bool {
        let file = &ctx.props().file;
        if !Rc::ptr_eq(file, &old.file) {
            self.end(String::new());
            self.format = file.earlier_format().unwrap_or(self.format);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, message: DownloadMessage) -> bool {
        let props = ctx.props();
        match (message, &mut self.export) {
            (DownloadMessage::SetFormat(format), _) => self.format = format,
            (DownloadMessage::StartOrCancel, Some(_)) => {
                self.end(tr!("notes.export.cancelled").to_owned())
            }
            (DownloadMessage::StartOrCancel, None) => self.start(ctx),
            (
                DownloadMessage::ComparedWithDisk {
                    is_unchanged: false,
                    ..
                },
                Some(_),
            ) => {
                self.end(String::new());
                self.notices
                    .push(tr!("notes.export.changed", file = props.file.name));
            }
            (DownloadMessage::ComparedWithDisk { is_final, .. }, Some(_)) => {
                if let Some(export) = self.export.take_if(|it| is_final && it.is_drawn()) {
                    self.status = export.save(&props.file);
                }
            }
            (DownloadMessage::Progress(share), Some(export)) => export.progress = share,
            (DownloadMessage::Drawn(result), Some(_)) => self.add(result, ctx),
            (_, None) => return false,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let is_running = self.export.is_some();
        let formats = ImageFormat::ALL.map(|format| {
            let name = format.extension().to_ascii_uppercase();
            let name = match format {
                ImageFormat::Gif => tr!("notes.export.animation", format = name),
                _ => tr!("notes.export.panels", format = name),
            };
            let onclick = ctx.link().callback(move |_| DownloadMessage::SetFormat(format));
            html! { <button type="button" aria-pressed={(format == self.format).to_string()} disabled={is_running} {onclick}>{name}</button> }
        });
        html! {
            <div class="notes-download">
                <div class="row">
                    <div class="segments" role="group" aria-label={tr!("image.kind")}>{for formats}</div>
                    {self.view_button(ctx)}
                </div>
                <div role="status">
                    <p>
                        if let Some(export) = &self.export {
                            {tr!("notes.export.progress", n = export.paths.len().min(export.images.len() + 1), all = export.paths.len())}
                        } else if self.status.is_empty() {
                            <span class="dim">{tr!("notes.export.about")}</span>
                        } else {
                            <b>{&self.status}</b>
                        }
                    </p>
                    {for self.notices.iter().map(|it| html! { <p class="notes-warning">{it}</p> })}
                </div>
                // An `if` keeps its place among the children, so Yew keeps the elements above it.
                if let Some(export) = self.export.as_ref().filter(|it| !it.is_drawn()) { {self.view_running(ctx, export)} }
            </div>
        }
    }
}

impl Download {
    /// Ends any export without saving it.
    fn end(&mut self, status: String) {
        (self.export, self.status, self.notices) = (None, status, Vec::new());
    }

    fn start(&mut self, ctx: &Context<Self>) {
        let props = ctx.props();
        let Some(reviews) = &props.reviews else {
            return;
        };
        self.end(String::new());
        let now = unix_time_us().map(|it| it / 1_000_000);
        self.export = Some(Export {
            zip: ZipWriter::new(PendingDownload::default(), now),
            paths: props.file.image_paths(reviews),
            images: Vec::new(),
            progress: 0.0,
        });
        compare_with_disk(ctx, false);
        self.advance_to_next_block(ctx);
    }

    /// Adds the image of the block that was being drawn.
    fn add(&mut self, result: Result<DrawnImage, String>, ctx: &Context<Self>) {
        let Some(export) = self.export.as_mut().filter(|it| !it.is_drawn()) else {
            return;
        };
        let (file, index) = (&ctx.props().file, export.images.len());
        let path = export.paths[index].as_deref().unwrap_or_default();
        let added = result.and_then(|drawn| {
            let image = BlockImage::new(path, drawn.format, drawn.alt);
            let added = export.zip.add(&image.path, &drawn.bytes);
            added.map_err(|_| tr!("image.failed").to_owned())?;
            Ok((Some(image), drawn.notice))
        });
        let (image, notice) = added.unwrap_or_else(|error| (None, Some(error)));
        let keeps_alt = image
            .as_ref()
            .is_some_and(|it| file.keeps_outdated_alt(index, it));
        export.images.push(image);
        export.progress = 0.0;
        let notices = notice
            .as_deref()
            .into_iter()
            .chain(keeps_alt.then(|| tr!("notes.export.kept-alt")));
        self.notices
            .extend(notices.map(|it| format_block_message(file, index, it)));
        self.advance_to_next_block(ctx);
    }

    /// Skips the blocks that have errors, and checks the file on disk again after the last block.
    fn advance_to_next_block(&mut self, ctx: &Context<Self>) {
        let (Some(export), file) = (&mut self.export, &ctx.props().file) else {
            return;
        };
        while export.paths.get(export.images.len()) == Some(&None) {
            let notice =
                format_block_message(file, export.images.len(), tr!("notes.export.skipped"));
            self.notices.push(notice);
            export.images.push(None);
        }
        if export.is_drawn() {
            compare_with_disk(ctx, true);
        }
    }

    /// Renders one button for both commands, so that it keeps the focus.
    fn view_button(&self, ctx: &Context<Self>) -> Html {
        // The second click of a double click must not cancel.
        let onclick = ctx.link().batch_callback(|event: MouseEvent| {
            (event.detail() < 2).then_some(DownloadMessage::StartOrCancel)
        });
        let (class, label) = match self.export {
            Some(_) => ("btn", tr!("new.cancel")),
            None => ("btn primary", tr!("notes.export.start")),
        };
        html! { <button type="button" id="download-notes" {class} disabled={ctx.props().reviews.is_none()} {onclick}>{label}</button> }
    }

    fn view_running(&self, ctx: &Context<Self>, export: &Export) -> Html {
        let (props, link, index) = (ctx.props(), ctx.link(), export.images.len());
        let drawer = (props.draw)(
            &props.file.blocks[index].script,
            self.format,
            link.callback(DownloadMessage::Progress),
            link.callback(DownloadMessage::Drawn),
        );
        let done = format!("{:.2}", index as f64 + export.progress);
        html! {
            <>
                <progress key="progress" max={export.paths.len().to_string()} value={done} aria-label={tr!("notes.export.start")} />
                <div key={index}>{drawer}</div>
            </>
        }
    }
}

/// Reads the file again, and sends [`DownloadMessage::ComparedWithDisk`]. Unpacking an outdated copy would undo the author's edits.
fn compare_with_disk(ctx: &Context<Download>, is_final: bool) {
    let (file, source) = (ctx.props().file.clone(), ctx.props().source.clone());
    ctx.link().send_future(async move {
        // Most browsers refuse to read a file that has changed since it was chosen.
        let is_unchanged = match source {
            Some(source) => read_bytes(&source)
                .await
                .is_some_and(|bytes| file.has_content(&bytes)),
            None => true,
        };
        DownloadMessage::ComparedWithDisk {
            is_unchanged,
            is_final,
        }
    });
}

impl Export {
    fn is_drawn(&self) -> bool {
        self.images.len() == self.paths.len()
    }

    /// Downloads the zip, unless it has no images. Returns a sentence about the result.
    fn save(mut self, file: &NotesFile) -> String {
        let (count, name) = (self.images.iter().flatten().count(), file.zip_name());
        if count == 0 {
            return tr!("notes.export.nothing").to_owned();
        }
        let markdown = file.text_with_images(&self.images);
        let added = self.zip.add(&file.name, markdown.as_bytes());
        match added.and_then(|()| self.zip.finish()) {
            Ok(download) => download.save(&name),
            Err(_) => return tr!("image.failed").to_owned(),
        }
        let all = self.paths.len();
        tr!("notes.export.saved", file = name, n = count, all = all)
    }
}

fn format_block_message(file: &NotesFile, index: usize, text: &str) -> String {
    tr!("block.line", n = file.blocks[index].line, cause = text)
}
