//! The FAQ: a static page for each question, and their searchable list.

mod animation;
mod list;
mod picture;
mod question;
mod quorum;

pub(super) use picture::plain_cluster;

use super::content::Content;
use super::static_page::StaticPage;

/// Renders all FAQ pages in the current language.
pub(super) async fn pages(content: &Content) -> Vec<StaticPage> {
    let mut pages = vec![list::draft(content).render().await];
    for group in &content.faq {
        for item in &group.items {
            let draft = question::draft(item, group.title.get(), content).await;
            pages.push(draft.render().await);
        }
    }
    pages
}
